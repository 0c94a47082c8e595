package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.resources.file.Declaration.User;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.controller.security.UserDecisions;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.Operation;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.Users;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Plans users and their passwords. Confined to the planner. */
final class UserPlanner {
    private static final RoutePermission ALTER = RoutePermission.onCluster(Operation.ALTER);
    private static final RoutePermission DESCRIBE = RoutePermission.onCluster(Operation.DESCRIBE);

    private final Draft draft;
    private final Users current;
    private final PasswordChecks passwords;
    private final BrokerServices services;
    private final ResourceWorker worker;
    private Optional<Change> own = Optional.empty();

    UserPlanner(Draft draft, PasswordChecks passwords, BrokerServices services, ResourceWorker worker) {
        this.draft = draft;
        this.current = draft.image().security().users();
        this.passwords = passwords;
        this.services = services;
        this.worker = worker;
    }

    /** Plans all users except the caller, and returns the change to the caller's own user. */
    Optional<Change> planOthers() {
        draft.file().users().ifPresent(declared -> {
            compare(declared);
            if (draft.request().prune() && draft.admits(new Target("users", ""), 0, DESCRIBE)) {
                Set<String> unlisted = new TreeSet<>(current.credentials().keySet());
                declared.forEach(user -> unlisted.remove(user.name()));
                unlisted.forEach(this::delete);
            }
        });
        return own;
    }

    private void compare(List<User> declared) {
        boolean hasProgressed = false;
        for (int index = 0; index < declared.size(); index++) {
            User user = declared.get(index);
            // Only a caller who may replace a password can learn whether a guess is right.
            if (!draft.admits(target(user.name()), user.line(), user.password().isPresent() ? ALTER : DESCRIBE)) {
                continue;
            }
            List<ScramCredential> credentials = current.of(user.name());
            if (user.password().isEmpty()) {
                if (credentials.isEmpty()) {
                    draft.notice("User " + user.name() + " (line " + user.line() + ") is not created, because it has"
                            + " no password. Add 'password: {env: NAME}' or 'password: {file: PATH}'.");
                }
                continue;
            }
            Secret password = user.password().get();
            if (!passwords.isKnown(credentials, password)) {
                if (hasProgressed && draft.request().isOverdue().getAsBoolean()) {
                    throw new PlanIncompleteException(
                            "Compared the passwords of " + index + " of " + declared.size() + " users.");
                }
                hasProgressed = true;
            }
            if (!passwords.matches(credentials, password)) {
                setPassword(user, password, credentials.isEmpty());
            }
        }
    }

    private void setPassword(User user, Secret password, boolean isNew) {
        add(
                new Change(
                                target(user.name()),
                                user.line(),
                                isNew ? Verb.CREATE : Verb.UPDATE,
                                isNew ? "" : "new password",
                                ALTER,
                                alter(user.name(), () -> UserService.passwordChanges(user.name(), password)))
                        .withWarnings(
                                isNew
                                        ? List.of()
                                        : List.of(
                                                "The current password will stop working, and the clients that use it will be disconnected.")),
                isNew ? List.of() : List.of("This is your own user. Your current password will stop working."));
    }

    private void delete(String name) {
        List<UserChange> deletions = current.of(name).stream()
                .map(credential -> new UserChange(name, credential.mechanism(), Optional.empty()))
                .toList();
        add(
                new Change(target(name), 0, Verb.DELETE, "", ALTER, alter(name, () -> deletions)),
                List.of("This is your own user. You will be locked out. To keep it, list it under users."));
    }

    private void add(Change planned, List<String> warningsIfOwn) {
        Change change = planned.about(
                ScramCredential.identityOf(current.of(planned.target().name())));
        if (draft.request()
                .caller()
                .principal()
                .equals("User:" + change.target().name())) {
            own = Optional.of(change.withWarnings(warningsIfOwn));
        } else {
            draft.add(change);
        }
    }

    /**
     * Leaves a user alone that has changed since the plan. Brokers that start together would otherwise replace each
     * other's credentials, and every replacement closes the user's connections.
     */
    private Action alter(String name, Supplier<List<UserChange>> changes) {
        List<ScramCredential> planned = current.of(name);
        return new Action.Call(() -> {
            List<UserChange> wanted = changes.get();
            SecureRandom random = new SecureRandom();
            return worker.await(() -> services.metadata()
                            .submit(state ->
                                    state.image().security().users().of(name).equals(planned)
                                            ? UserDecisions.alter(state, wanted, random)
                                            : new Decision<>(List.of(), List.<Boolean>of())))
                    .flatMap(made -> made.isEmpty()
                            ? Outcome.refused(OperationError.Reason.THROTTLED, "Another client changed the user.")
                            : Outcome.done(made));
        });
    }

    private static Target target(String user) {
        return new Target(Target.USER, user);
    }
}

package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.common.text.Durations;
import io.millrace.http.ApiRequest;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.user.LocalPasswordClients.Query;
import io.millrace.http.user.LocalPasswordClients.Report;
import io.millrace.http.user.PasswordJson.NewPassword;
import io.millrace.http.user.PasswordJson.PasswordClient;
import io.millrace.http.user.PasswordJson.PasswordClients;
import io.millrace.http.user.PasswordJson.PasswordPlan;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.UserService;
import io.millrace.security.login.OldPassword;
import io.millrace.security.login.PasswordChange;
import io.millrace.security.login.PasswordChange.Effect;
import io.millrace.security.login.PasswordGenerator;
import io.millrace.security.login.ScramCredential;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Changes passwords, and lists the clients of all brokers that use them. Thread-safe because it has no state of its own. */
public final class PasswordResource {
    private static final Duration MAX_KEEP_OLD = Duration.ofDays(365);

    private final Vertx vertx;
    private final UserService users;
    private final ClusterView cluster;
    private final ScatterGather brokers;
    private final Clock clock;

    /**
     * Creates the resource.
     *
     * @param users rejects changes if the broker's HTTP API is read-only
     */
    public PasswordResource(Vertx vertx, UserService users, ClusterView cluster, ScatterGather brokers, Clock clock) {
        this.vertx = vertx;
        this.users = users;
        this.cluster = cluster;
        this.brokers = brokers;
        this.clock = clock;
    }

    public void addTo(RouteTable.Builder routes, LocalPasswordClients local) {
        brokers.serve(LocalPasswordClients.CALL, local::report);
        routes.post(
                        "/admin/users/{user}/password",
                        onCluster(ALTER),
                        "Changes a user's password. dry_run returns the clients that would be cut off")
                .description("Setting the current password again ends the old one, or moves its end to keep_old.")
                .query(PlanId.PARAMETER)
                .destructive()
                .handle(NewPassword.class, PasswordPlan.class, this::change);
        routes.get(
                        "/admin/users/{user}/clients",
                        onCluster(DESCRIBE),
                        "Lists the clients of all brokers that use a user's current or old password")
                .handle(PasswordClients.class, request -> clients(UserResource.existingUser(request, users)));
    }

    private Future<PasswordClients> clients(String user) {
        return reports(user)
                .map(reports -> new PasswordClients(
                        user,
                        untilMs(users.users().oldPassword(user, clock.nowMs())),
                        LocalPasswordClients.merge(
                                reports.results().stream().flatMap(report -> report.clients().stream())),
                        reports.results().stream().anyMatch(Report::truncated),
                        reports.unresponsive()));
    }

    /** Each broker first applies the metadata that this one has. */
    private Future<Gathered<Report>> reports(String user) {
        return brokers.queryAll(
                LocalPasswordClients.CALL, new Query(user, cluster.newestImage().version()));
    }

    private Future<PasswordPlan> change(ApiRequest request, NewPassword body) {
        UserResource.requireSecureTransport(request);
        String user = UserResource.existingUser(request, users);
        String planId = PlanId.verify(
                request,
                "user " + user,
                ScramCredential.identityOf(users.users().of(user)));
        Optional<Secret> given = UserResource.givenPassword(body.password());
        Secret password = given.orElseGet(PasswordGenerator::generate);
        OptionalLong keepOldUntilMs = keepOldUntilMs(body.keepOld());
        String shown = given.isPresent() || request.dryRun() ? null : password.reveal();
        Future<PasswordClients> clients = clients(user);
        return clients.compose(listed -> vertx.executeBlocking(
                        () -> PasswordChange.of(users.users(), user, password, keepOldUntilMs, clock.nowMs()), false))
                .compose(change -> request.dryRun() ? Future.succeededFuture(change) : commit(change))
                .map(change -> plan(change, clients.result(), shown, planId));
    }

    /** Completes when the new password works on every broker that responds. */
    private Future<PasswordChange> commit(PasswordChange change) {
        return users.changePassword(change)
                .map(Problems::valueOf)
                .compose(done -> reports(change.user()))
                .map(change);
    }

    private OptionalLong keepOldUntilMs(@Nullable String text) {
        if (text == null) {
            return OptionalLong.empty();
        }
        Duration keep = Durations.parse(text)
                .filter(parsed -> parsed.compareTo(Duration.ZERO) > 0 && parsed.compareTo(MAX_KEEP_OLD) <= 0)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "The old password can stay valid for a positive duration of at most " + MAX_KEEP_OLD.toDays()
                                + " days, such as " + Durations.EXAMPLES + ". Omit the duration to end it at once."));
        return OptionalLong.of(clock.nowMs() + keep.toMillis());
    }

    private static PasswordPlan plan(
            PasswordChange change, PasswordClients before, @Nullable String password, String planId) {
        return new PasswordPlan(
                change.user(),
                password,
                untilMs(change.old()),
                affected(change, before, Effect.CUT_OFF_NOW),
                affected(change, before, Effect.CUT_OFF_LATER),
                before.truncated(),
                before.unresponsiveBrokers(),
                planId);
    }

    private static List<PasswordClient> affected(PasswordChange change, PasswordClients before, Effect effect) {
        return before.clients().stream()
                .filter(client -> change.effectOn(client.usesOldPassword()) == effect)
                .toList();
    }

    static @Nullable Long untilMs(Optional<OldPassword> old) {
        return old.map(OldPassword::untilMs).orElse(null);
    }
}

package io.millrace.http.user;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.json.Doc;
import io.millrace.http.spec.Param;
import io.millrace.http.user.AclJson.Acl;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.login.PasswordGenerator;
import io.millrace.security.login.ScramCredential;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists, creates and deletes users. A password is shown once and cannot be retrieved later. Thread-safe because it has
 * no state of its own.
 */
final class UserResource {

    private static final int MAX_NAME = 1_000;

    record User(
            String name,
            List<String> mechanisms,
            long acls,
            boolean isCaller,
            @Doc(PasswordJson.OLD_UNTIL) @Nullable Long oldPasswordUntilMs) {}

    record UserList(
            @JsonUnwrapped Page.Position position,
            List<User> users,
            @Nullable String advice,
            @Nullable String protocol,

            @Doc("Why passwords cannot be set over this connection") @Nullable
            String noPasswords) {}

    /** Has the password only if the broker generated it. */
    record CreatedUser(
            String name,
            @JsonInclude(NON_NULL) @Nullable String password,

            @Doc("Present if the user has every permission because ACLs are disabled or it is a super user")
            @JsonInclude(NON_NULL)
            @Nullable
            String warning) {
        @Override
        public String toString() {
            return name;
        }
    }

    record UserCredentials(
            String name, @JsonInclude(NON_NULL) @Nullable String password) {
        @Override
        public String toString() {
            return name;
        }
    }

    record UserDeletion(
            String name,
            List<Acl> acls,
            List<String> roles,
            boolean isCaller,

            @Doc("Whether no principal would be left that can manage users and ACLs")
            boolean noAdminRemains,

            @Doc(PlanId.FIELD) String planId) {}

    private final Vertx vertx;
    private final UserService users;
    private final AccessService access;
    private final AclAuthorizer authorizer;
    private final KnownPrincipals knownPrincipals;
    private final Clock clock;

    /**
     * Creates the resource.
     *
     * @param users rejects changes if the broker's HTTP API is read-only, as does {@code access}
     */
    UserResource(
            Vertx vertx,
            UserService users,
            AccessService access,
            AclAuthorizer authorizer,
            KnownPrincipals knownPrincipals,
            Clock clock) {
        this.clock = clock;
        this.vertx = vertx;
        this.users = users;
        this.access = access;
        this.authorizer = authorizer;
        this.knownPrincipals = knownPrincipals;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get("/admin/users", onCluster(DESCRIBE), "Lists the users that authenticate with a password")
                .query(Page.QUERY)
                .handleSync(UserList.class, this::list);
        routes.post(
                        "/admin/users",
                        onCluster(ALTER),
                        "Creates a user. If no password is specified, one is generated and returned only in this response")
                .creates()
                .handle(UserCredentials.class, CreatedUser.class, this::create);
        routes.delete("/admin/users/{user}", onCluster(ALTER), "Deletes a user. dry_run returns the effects")
                .destructive()
                .query(
                        Param.flag(
                                "acls",
                                "Whether to also delete the user's ACLs and role memberships. Defaults to true"),
                        PlanId.PARAMETER)
                .handle(UserDeletion.class, this::delete);
    }

    private UserList list(ApiRequest request) {
        Page page = Page.of(request);
        Map<String, Long> rules =
                access.acls().stream().collect(Collectors.groupingBy(AclEntry::principal, Collectors.counting()));
        Map<String, List<ScramCredential>> known = users.users().credentials();
        List<String> found =
                known.keySet().stream().filter(page::matches).sorted().toList();
        List<User> shown = page.of(found).stream()
                .map(user -> new User(
                        user,
                        mechanisms(known.getOrDefault(user, List.of())),
                        rules.getOrDefault(KnownPrincipals.principal(user), 0L),
                        isCaller(user, request),
                        PasswordResource.untilMs(users.users().oldPassword(user, clock.nowMs()))))
                .toList();
        return new UserList(
                page.in(found),
                shown,
                advice(),
                knownPrincipals.protocol().orElse(null),
                SecureTransportCheck.rejection(request).map(Problem::detail).orElse(null));
    }

    private @Nullable String aclWarning() {
        return authorizer.isEnabled() ? null : AclAuthorizer.DISABLED_NOTICE;
    }

    /** Returns config advice if access is unauthenticated or unrestricted, and otherwise null. */
    private @Nullable String advice() {
        return knownPrincipals.open().isEmpty()
                ? aclWarning()
                : "Clients can connect without authentication through " + String.join(" and ", knownPrincipals.open())
                        + ". To require authentication, use a SASL_SSL listener, and set http.login=true for HTTP.";
    }

    private static List<String> mechanisms(List<ScramCredential> credentials) {
        return credentials.stream()
                .map(credential -> credential.mechanism().mechanismName())
                .sorted()
                .toList();
    }

    private static boolean isCaller(String user, ApiRequest request) {
        return CallerHeaders.read(request).principal().equals(KnownPrincipals.principal(user));
    }

    private Future<CreatedUser> create(ApiRequest request, UserCredentials body) {
        requireSecureTransport(request);
        String name = body.name();
        Optional<Secret> given = givenPassword(body.password());
        if (name.isBlank() || name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "A username must be 1 to " + MAX_NAME
                            + " characters long and must not contain non-printable characters.");
        }
        Whitespace.validationError(name).ifPresent(why -> {
            throw new RequestRejectedException(ProblemCode.UNPROCESSABLE, why);
        });
        if (!users.users().of(name).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.USER_EXISTS,
                    "User '" + name
                            + "' already exists. You can change the password without affecting the user's ACLs.");
        }
        return setPassword(name, given, request.dryRun())
                .map(user -> new CreatedUser(
                        name,
                        user.password(),
                        authorizer.isSuperUser(KnownPrincipals.principal(name))
                                ? "The user has every permission, because super.users lists this name."
                                : aclWarning()));
    }

    static Optional<Secret> givenPassword(@Nullable String text) {
        Optional<String> password = Optional.ofNullable(text);
        if (password.filter(String::isEmpty).isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The password must not be empty. Omit the field to generate a password.");
        }
        return password.map(Secret::of);
    }

    static void requireSecureTransport(ApiRequest request) {
        SecureTransportCheck.rejection(request).ifPresent(problem -> {
            throw new RequestRejectedException(problem);
        });
    }

    private Future<UserCredentials> setPassword(String user, Optional<Secret> given, boolean dryRun) {
        if (dryRun) {
            return Future.succeededFuture(new UserCredentials(user, null));
        }
        Secret password = given.orElseGet(PasswordGenerator::generate);
        return vertx.executeBlocking(() -> UserService.passwordChanges(user, password), false)
                .compose(users::alter)
                .map(Problems::valueOf)
                .map(new UserCredentials(user, given.isEmpty() ? password.reveal() : null));
    }

    /**
     * Deletes the user's credentials. Unless {@code acls} is false, also deletes its role memberships and the ACLs that
     * apply only to it, which a new user with its name would inherit.
     */
    private Future<UserDeletion> delete(ApiRequest request) {
        String user = existingUser(request, users);
        boolean withRules = request.queryParameter("acls").isEmpty() || request.queryFlag("acls");
        List<AclEntry> rules = access.acls().stream()
                .filter(rule -> rule.principal().equals(KnownPrincipals.principal(user)))
                .toList();
        List<String> roles = access.roles().ofMember(KnownPrincipals.principal(user));
        String planId = PlanId.verify(
                request,
                "user " + user,
                ScramCredential.identityOf(users.users().of(user)),
                AclJson.identities(rules),
                new TreeSet<>(roles));
        UserDeletion reply =
                new UserDeletion(user, Acl.ofAll(rules), roles, isCaller(user, request), isLastAdmin(user), planId);
        if (request.dryRun()) {
            return Future.succeededFuture(reply);
        }
        List<UserChange> changes = users.users().of(user).stream()
                .map(credential -> new UserChange(user, credential.mechanism(), Optional.empty()))
                .toList();
        return users.alter(changes).compose(outcome -> {
            Problems.valueOf(outcome);
            return withRules ? removeAcls(user, reply) : Future.succeededFuture(reply);
        });
    }

    private Future<UserDeletion> removeAcls(String user, UserDeletion reply) {
        return access.remove(List.of(rule -> rule.principal().equals(KnownPrincipals.principal(user))))
                .map(Problems::valueOf)
                .map(reply);
    }

    /** Returns whether this is the last user who may change users and ACLs. */
    private boolean isLastAdmin(String user) {
        AclSet rules = access.index();
        Set<String> before = knownPrincipals.principals(rules);
        Set<String> after = new HashSet<>(before);
        after.remove(KnownPrincipals.principal(user));
        return AclChangeImpact.hasAnyAdmin(authorizer, before) && !AclChangeImpact.hasAnyAdmin(authorizer, after);
    }

    static String existingUser(ApiRequest request, UserService users) {
        String user = request.pathParameter("user");
        if (users.users().of(user).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.USER_NOT_FOUND,
                    "User '" + user + "' does not exist. Check the name against the list of users.");
        }
        return user;
    }
}

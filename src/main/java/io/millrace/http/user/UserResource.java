package io.millrace.http.user;

import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;

import io.millrace.common.Secret;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.Page;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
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
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves users and their passwords. A password is shown once and cannot be retrieved later. Thread-safe because it has
 * no state of its own.
 */
final class UserResource {
    private static final int CREATED = 201;
    private static final int MAX_NAME = 1_000;

    private final Vertx vertx;
    private final UserService users;
    private final AccessService access;
    private final AclAuthorizer authorizer;
    private final KnownPrincipals knownPrincipals;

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
            KnownPrincipals knownPrincipals) {
        this.vertx = vertx;
        this.users = users;
        this.access = access;
        this.authorizer = authorizer;
        this.knownPrincipals = knownPrincipals;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get("/admin/users", onCluster(DESCRIBE), this::list, "page", "page_size", "search")
                .post("/admin/users", onCluster(ALTER), this::create, "dry_run")
                .body(object().withRequired("name", text()).with("password", text()))
                .post("/admin/users/{user}/password", onCluster(ALTER), this::changePassword)
                .body(object().with("password", text()))
                .delete("/admin/users/{user}", onCluster(ALTER), this::delete, "dry_run", "acls");
    }

    private Future<ApiReply> list(ApiRequest request) {
        Page page = Page.of(request);
        Map<String, Long> rules =
                access.acls().stream().collect(Collectors.groupingBy(AclEntry::principal, Collectors.counting()));
        Map<String, List<ScramCredential>> known = users.users().credentials();
        List<String> found =
                known.keySet().stream().filter(page::matches).sorted().toList();
        JsonObject reply = page.json(
                "users",
                found,
                user -> new JsonObject()
                        .put("name", user)
                        .put("mechanisms", mechanisms(known.getOrDefault(user, List.of())))
                        .put("acls", rules.getOrDefault(KnownPrincipals.principal(user), 0L))
                        .put("you", isCaller(user, request)));
        return Future.succeededFuture(ApiReply.json(reply.put("advice", advice())
                .put("protocol", knownPrincipals.protocol().orElse(null))
                .put(
                        "no_passwords",
                        SecureTransportCheck.rejection(request)
                                .map(Problem::detail)
                                .orElse(null))));
    }

    /** Returns config advice if unauthenticated access is possible, and otherwise null. */
    private @Nullable String advice() {
        return knownPrincipals.open().isEmpty()
                ? null
                : "Clients can connect without authentication through " + String.join(" and ", knownPrincipals.open())
                        + ". To require authentication, use a SASL_SSL listener, and set http.login=true for HTTP.";
    }

    private static JsonArray mechanisms(List<ScramCredential> credentials) {
        return new JsonArray(credentials.stream()
                .map(credential -> credential.mechanism().mechanismName())
                .sorted()
                .toList());
    }

    private static boolean isCaller(String user, ApiRequest request) {
        return CallerHeaders.read(request).principal().equals(KnownPrincipals.principal(user));
    }

    /**
     * Expects a body such as {@code {"name": "ann"}}. If there is no password, one is generated and returned only in
     * this response.
     */
    private Future<ApiReply> create(ApiRequest request) {
        requireSecureTransport(request);
        JsonFields body = request.json();
        String name = body.requiredText("name");
        Optional<Secret> given = givenPassword(body);
        body.rejectUnknownFields();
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
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(ApiReply.json(new JsonObject().put("name", name)))
                : setPassword(name, given).map(reply -> ApiReply.of(CREATED, ApiReply.JSON, reply.toBuffer()));
    }

    private Future<ApiReply> changePassword(ApiRequest request) {
        requireSecureTransport(request);
        String user = existingUser(request);
        JsonFields body = request.json();
        Optional<Secret> given = givenPassword(body);
        body.rejectUnknownFields();
        return setPassword(user, given).map(ApiReply::json);
    }

    private static Optional<Secret> givenPassword(JsonFields body) {
        Optional<String> password = body.text("password");
        if (password.filter(String::isEmpty).isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The password must not be empty. Omit the field to generate a password.");
        }
        return password.map(Secret::of);
    }

    private static void requireSecureTransport(ApiRequest request) {
        SecureTransportCheck.rejection(request).ifPresent(problem -> {
            throw new RequestRejectedException(problem);
        });
    }

    private Future<JsonObject> setPassword(String user, Optional<Secret> given) {
        Secret password = given.orElseGet(PasswordGenerator::generate);
        JsonObject reply = new JsonObject().put("name", user);
        if (given.isEmpty()) {
            reply.put("password", password.reveal());
        }
        return vertx.executeBlocking(() -> UserService.passwordChanges(user, password), false)
                .compose(users::alter)
                .map(outcome -> {
                    Problems.valueOf(outcome);
                    return reply;
                });
    }

    /**
     * Deletes the user's credentials. With {@code acls}, also deletes its role memberships and the ACLs that apply only
     * to it.
     */
    private Future<ApiReply> delete(ApiRequest request) {
        String user = existingUser(request);
        boolean withRules = request.queryFlag("acls");
        List<AclEntry> rules = access.acls().stream()
                .filter(rule -> rule.principal().equals(KnownPrincipals.principal(user)))
                .toList();
        JsonArray shown = new JsonArray();
        rules.forEach(rule -> shown.add(AclJson.json(rule)));
        JsonObject reply = new JsonObject()
                .put("name", user)
                .put("acls", shown)
                .put("roles", new JsonArray(access.roles().ofMember(KnownPrincipals.principal(user))))
                .put("you", isCaller(user, request))
                .put("nobody_left", isLastAdmin(user));
        if (request.queryFlag("dry_run")) {
            return Future.succeededFuture(ApiReply.json(reply));
        }
        List<UserChange> changes = users.users().of(user).stream()
                .map(credential -> new UserChange(user, credential.mechanism(), Optional.empty()))
                .toList();
        return users.alter(changes).compose(outcome -> {
            Problems.valueOf(outcome);
            return withRules ? removeAcls(user, reply) : Future.succeededFuture(ApiReply.json(reply));
        });
    }

    private Future<ApiReply> removeAcls(String user, JsonObject reply) {
        return access.remove(List.of(rule -> rule.principal().equals(KnownPrincipals.principal(user))))
                .map(outcome -> {
                    Problems.valueOf(outcome);
                    return ApiReply.json(reply);
                });
    }

    /** Returns whether this is the last user who may change users and ACLs. */
    private boolean isLastAdmin(String user) {
        AclSet rules = access.index();
        Set<String> before = knownPrincipals.principals(rules);
        Set<String> after = new HashSet<>(before);
        after.remove(KnownPrincipals.principal(user));
        return AclChangeImpact.hasAnyAdmin(authorizer, before) && !AclChangeImpact.hasAnyAdmin(authorizer, after);
    }

    private String existingUser(ApiRequest request) {
        String user = request.pathParameter("user");
        if (users.users().of(user).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.USER_NOT_FOUND,
                    "User '" + user + "' does not exist. Use GET /admin/users to list users.");
        }
        return user;
    }
}

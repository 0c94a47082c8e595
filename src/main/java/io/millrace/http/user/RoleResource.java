package io.millrace.http.user;

import static io.millrace.http.BodySchema.listOf;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.text;
import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.JsonFields;
import io.millrace.http.Page;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Serves roles: their members, and the permissions that a membership change revokes. Thread-safe because it has no
 * state of its own.
 */
final class RoleResource {
    private static final int CREATED = 201;

    private final AccessService access;
    private final AclAuthorizer authorizer;
    private final KnownPrincipals knownPrincipals;

    /**
     * Creates the resource.
     *
     * @param access rejects changes if the broker's HTTP API is read-only
     */
    RoleResource(AccessService access, AclAuthorizer authorizer, KnownPrincipals knownPrincipals) {
        this.access = access;
        this.authorizer = authorizer;
        this.knownPrincipals = knownPrincipals;
    }

    void addTo(RouteTable.Builder routes) {
        routes.get("/admin/roles", onCluster(DESCRIBE), this::list, "page", "page_size", "search")
                .post("/admin/roles", onCluster(ALTER), this::create, "dry_run")
                .body(object().withRequired("name", text()).withRequired("members", listOf(text())))
                .patch("/admin/roles/{role}", onCluster(ALTER), this::change, "dry_run")
                .body(object().with("add", listOf(text())).with("remove", listOf(text())))
                .delete("/admin/roles/{role}", onCluster(ALTER), this::delete, "dry_run");
    }

    private Future<ApiReply> list(ApiRequest request) {
        requireAclsEnabled();
        Page page = Page.of(request);
        AclSet now = access.index();
        Map<String, Long> rules = now.all().stream().collect(groupingBy(AclEntry::principal, counting()));
        List<String> found = now.roleNames().stream().filter(page::matches).toList();
        return Future.succeededFuture(page.reply(
                "roles",
                found,
                role -> json(role, now.roles().of(role), rules.getOrDefault(Roles.principal(role), 0L))));
    }

    private static JsonObject json(String role, Collection<String> members, long rules) {
        return new JsonObject()
                .put("name", role)
                .put("members", new JsonArray(List.copyOf(new TreeSet<>(members))))
                .put("acls", rules);
    }

    /** Expects a body such as {@code {"name": "analyst", "members": ["ann", "group:ops"]}}. */
    private Future<ApiReply> create(ApiRequest request) {
        requireAclsEnabled();
        JsonFields body = request.json();
        String role = body.requiredText("name");
        List<String> members = members(role, body, "members");
        body.rejectUnknownFields();
        rejectBlankNames(role, members);
        if (members.isEmpty()) {
            throw AclJson.invalid("Specify at least one member. A role consists of its members and the ACLs for "
                    + Roles.principal(role) + ".");
        }
        if (!access.roles().of(role).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ROLE_EXISTS, "Role '" + role + "' already exists. Use PATCH to add members.");
        }
        return alter(request, role, members, List.of())
                .map(reply ->
                        ApiReply.of(request.queryFlag("dry_run") ? 200 : CREATED, ApiReply.JSON, reply.toBuffer()));
    }

    private Future<ApiReply> change(ApiRequest request) {
        String role = existingRole(request);
        JsonFields body = request.json();
        List<String> gets = members(role, body, "add");
        List<String> loses = members(role, body, "remove");
        body.rejectUnknownFields();
        rejectBlankNames(role, gets);
        return alter(request, role, gets, loses).map(ApiReply::json);
    }

    private static List<String> members(String role, JsonFields body, String field) {
        return (body.isNonNull(field) ? body.texts(field) : List.<String>of())
                .stream().map(who -> member(role, who)).distinct().toList();
    }

    private static void rejectBlankNames(String role, List<String> gets) {
        gets.stream()
                .flatMap(member -> new RoleMember(role, member).validateGrant().stream())
                .findFirst()
                .ifPresent(why -> {
                    throw AclJson.invalid(why);
                });
    }

    private static String member(String role, String who) {
        RoleMember member = new RoleMember(role, AclJson.principal(who));
        member.validate().ifPresent(why -> {
            throw AclJson.invalid(why);
        });
        return member.member();
    }

    private Future<JsonObject> alter(ApiRequest request, String role, List<String> gets, List<String> loses) {
        AclSet before = access.index();
        Set<String> members = new HashSet<>(before.roles().of(role));
        members.addAll(gets);
        loses.forEach(members::remove);
        int rules = before.forRole(role).size();
        JsonObject effects = effects(before, before.with(before.roles().with(role, members)), role, request);
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(json(role, members, rules).put("effects", effects))
                : access.alterRole(role, gets, loses)
                        .map(outcome ->
                                json(role, Problems.valueOf(outcome), rules).put("effects", effects));
    }

    private Future<ApiReply> delete(ApiRequest request) {
        String role = existingRole(request);
        AclSet before = access.index();
        List<AclEntry> rules = before.forRole(role);
        List<AclEntry> others =
                before.all().stream().filter(rule -> !rules.contains(rule)).toList();
        AclSet after = before.with(others).with(before.roles().with(role, Set.of()));
        JsonObject reply = json(role, before.roles().of(role), rules.size())
                .put("acls", AclResource.json(rules))
                .put("effects", effects(before, after, role, request));
        return request.queryFlag("dry_run")
                ? Future.succeededFuture(ApiReply.json(reply))
                : access.deleteRole(role)
                        .map(outcome -> ApiReply.json(reply.put("acls", AclResource.json(Problems.valueOf(outcome)))));
    }

    private JsonObject effects(AclSet before, AclSet after, String role, ApiRequest request) {
        return AclChangeImpact.of(
                        authorizer,
                        before,
                        after,
                        before.forRole(role),
                        knownPrincipals.principals(before),
                        CallerHeaders.read(request))
                .json();
    }

    private String existingRole(ApiRequest request) {
        requireAclsEnabled();
        String role = request.pathParameter("role");
        AclSet now = access.index();
        if (now.roles().of(role).isEmpty() && now.forRole(role).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ROLE_NOT_FOUND,
                    "Role '" + role + "' does not exist. Use GET /admin/roles to list roles.");
        }
        return role;
    }

    private void requireAclsEnabled() {
        if (!access.isEnabled()) {
            throw AclResource.aclsDisabledError();
        }
    }
}

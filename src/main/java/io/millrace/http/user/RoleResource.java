package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.DESCRIBE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.ApiRequest;
import io.millrace.http.Page;
import io.millrace.http.PlanId;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.json.Doc;
import io.millrace.http.json.Required;
import io.millrace.http.user.AclJson.Acl;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import io.vertx.core.Future;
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

    record Role(String name, Set<String> members, long acls) {
        Role {
            members = new TreeSet<>(members);
        }
    }

    record RoleList(@JsonUnwrapped Page.Position position, List<Role> roles) {}

    record NewRole(String name, @Required List<String> members) {}

    record MemberChanges(List<String> add, List<String> remove) {}

    record RoleChange(@JsonUnwrapped Role role, AclChangeImpact.Summary effects) {}

    record RoleDeletion(
            String name,
            Set<String> members,
            List<Acl> acls,
            AclChangeImpact.Summary effects,
            @Doc(PlanId.FIELD) String planId) {}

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
        routes.get("/admin/roles", onCluster(DESCRIBE), "Lists roles with their members and ACL counts")
                .query(Page.QUERY)
                .handleSync(RoleList.class, this::list);
        routes.post(
                        "/admin/roles",
                        onCluster(ALTER),
                        "Creates a role and assigns it to users and groups. dry_run returns the effects")
                .creates()
                .handle(NewRole.class, RoleChange.class, this::create);
        routes.patch(
                        "/admin/roles/{role}",
                        onCluster(ALTER),
                        "Adds and removes the members of a role. dry_run returns the effects")
                .destructive()
                .handle(MemberChanges.class, RoleChange.class, this::change);
        routes.delete(
                        "/admin/roles/{role}",
                        onCluster(ALTER),
                        "Deletes a role and its ACLs. dry_run returns the ACLs and the permissions that each principal would lose")
                .destructive()
                .query(PlanId.PARAMETER)
                .handle(RoleDeletion.class, this::delete);
    }

    private RoleList list(ApiRequest request) {
        requireAclsEnabled();
        Page page = Page.of(request);
        AclSet now = access.index();
        Map<String, Long> rules = now.all().stream().collect(groupingBy(AclEntry::principal, counting()));
        List<String> found = now.roleNames().stream().filter(page::matches).toList();
        return new RoleList(
                page.in(found),
                page.of(found).stream()
                        .map(role ->
                                new Role(role, now.roles().of(role), rules.getOrDefault(Roles.principal(role), 0L)))
                        .toList());
    }

    private Future<RoleChange> create(ApiRequest request, NewRole body) {
        requireAclsEnabled();
        String role = body.name();
        List<String> members = members(role, body.members());
        rejectBlankNames(role, members);
        if (members.isEmpty()) {
            throw AclJson.invalid("Specify at least one member. A role consists of its members and the ACLs for "
                    + Roles.principal(role) + ".");
        }
        if (!access.roles().of(role).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ROLE_EXISTS, "Role '" + role + "' already exists. Use PATCH to add members.");
        }
        return alter(request, role, members, List.of());
    }

    private Future<RoleChange> change(ApiRequest request, MemberChanges body) {
        String role = existingRole(request);
        List<String> added = members(role, body.add());
        rejectBlankNames(role, added);
        return alter(request, role, added, members(role, body.remove()));
    }

    private static List<String> members(String role, List<String> names) {
        return names.stream().map(who -> member(role, who)).distinct().toList();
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

    private Future<RoleChange> alter(ApiRequest request, String role, List<String> gets, List<String> loses) {
        AclSet before = access.index();
        Set<String> members = new HashSet<>(before.roles().of(role));
        members.addAll(gets);
        loses.forEach(members::remove);
        int rules = before.forRole(role).size();
        AclChangeImpact.Summary effects =
                effects(before, before.with(before.roles().with(role, members)), role, request);
        return request.dryRun()
                ? Future.succeededFuture(new RoleChange(new Role(role, members, rules), effects))
                : access.alterRole(role, gets, loses)
                        .map(outcome ->
                                new RoleChange(new Role(role, Set.copyOf(Problems.valueOf(outcome)), rules), effects));
    }

    private Future<RoleDeletion> delete(ApiRequest request) {
        String role = existingRole(request);
        AclSet before = access.index();
        List<AclEntry> rules = before.forRole(role);
        Set<String> members = new TreeSet<>(before.roles().of(role));
        String planId = PlanId.verify(request, "role " + role, members, AclJson.identities(rules));
        List<AclEntry> others =
                before.all().stream().filter(rule -> !rules.contains(rule)).toList();
        AclSet after = before.with(others).with(before.roles().with(role, Set.of()));
        AclChangeImpact.Summary effects = effects(before, after, role, request);
        Future<List<AclEntry>> removed = request.dryRun()
                ? Future.succeededFuture(rules)
                : access.deleteRole(role).map(Problems::valueOf);
        return removed.map(acls -> new RoleDeletion(role, members, Acl.ofAll(acls), effects, planId));
    }

    private AclChangeImpact.Summary effects(AclSet before, AclSet after, String role, ApiRequest request) {
        return AclChangeImpact.of(
                        authorizer,
                        before,
                        after,
                        before.forRole(role),
                        knownPrincipals.principals(before),
                        CallerHeaders.read(request))
                .summary();
    }

    private String existingRole(ApiRequest request) {
        requireAclsEnabled();
        String role = request.pathParameter("role");
        AclSet now = access.index();
        if (now.roles().of(role).isEmpty() && now.forRole(role).isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ROLE_NOT_FOUND,
                    "Role '" + role + "' does not exist. Check the name against the list of roles.");
        }
        return role;
    }

    private void requireAclsEnabled() {
        if (!access.isEnabled()) {
            throw AclResource.aclsDisabledError();
        }
    }
}

package io.millrace.feature.resources.plan;

import io.millrace.feature.resources.file.Declaration.Acl;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.http.RoutePermission;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import io.millrace.security.audit.Privilege;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plans ACLs and role memberships. Confined to the planner. */
final class AclPlanner {
    private static final RoutePermission DESCRIBE = RoutePermission.onCluster(Operation.DESCRIBE);

    private final Draft draft;
    private final AclAuthorizer authorizer;
    private final Set<AclEntry> current;

    AclPlanner(Draft draft, AclAuthorizer authorizer) {
        this.draft = draft;
        this.authorizer = authorizer;
        this.current = draft.file().acls().isEmpty()
                ? Set.of()
                : new HashSet<>(draft.image().security().acls().allWithRoles());
    }

    /** Adds deny ACLs first and removes them last, so that no step allows more than both the old and new ACLs do. */
    void plan() {
        if (draft.file().acls().isEmpty()) {
            return;
        }
        Map<AclEntry, Integer> declared = new LinkedHashMap<>();
        for (Acl acl : draft.file().acls().get()) {
            declared.putIfAbsent(acl.entry(), acl.line());
        }
        List<Change> changes = new ArrayList<>();
        Set<AclEntry> after = new HashSet<>(current);
        for (AclEntry acl : sorted(declared.keySet(), Comparator.comparing(AclEntry::allows))) {
            int line = declared.getOrDefault(acl, 0);
            if (draft.admits(target(acl), line, DESCRIBE) && after.add(acl)) {
                changes.add(change(acl, line, Verb.CREATE));
            }
        }
        if (!authorizer.isEnabled() && !changes.isEmpty()) {
            draft.error(new PlanError(
                    changes.get(0).target(),
                    changes.get(0).line(),
                    "No authorizer is configured, so ACLs would have no effect. Set authorizer.class.name and"
                            + " super.users on every broker, or remove the acls section."));
            return;
        }
        if (draft.request().prune() && draft.admits(new Target("acls", ""), 0, DESCRIBE)) {
            Comparator<AclEntry> order =
                    Comparator.comparing((AclEntry acl) -> !acl.allows()).thenComparing(AclEntry::toString);
            for (AclEntry acl : sorted(current, order)) {
                if (!declared.containsKey(acl) && after.remove(acl)) {
                    changes.add(change(acl, 0, Verb.DELETE));
                }
            }
        }
        if (!changes.isEmpty()) {
            addAll(changes, after);
        }
    }

    private static List<AclEntry> sorted(Set<AclEntry> acls, Comparator<AclEntry> order) {
        return acls.stream().sorted(order).toList();
    }

    private void addAll(List<Change> changes, Set<AclEntry> after) {
        Roles roles = Roles.of(List.copyOf(after));
        for (Map.Entry<String, Set<String>> role : roles.members().entrySet()) {
            if (role.getValue().size() > Roles.MAX_MEMBERS) {
                draft.error(new PlanError(
                        changes.get(0).target(),
                        changes.get(0).line(),
                        "Role " + role.getKey() + " would have more than " + Roles.MAX_MEMBERS
                                + " members. Assign the role to a group instead."));
                return;
            }
        }
        AclSet acls = AclSet.NONE
                .with(after.stream().filter(acl -> RoleMember.of(acl).isEmpty()).toList())
                .with(roles);
        Caller caller = draft.request().caller();
        boolean locksOut = !draft.request().isUnrestricted()
                && !authorizer.withAcls(acls).of(caller).allowsOnCluster(Operation.ALTER);
        if (locksOut) {
            int last = changes.size() - 1;
            changes.set(
                    last,
                    changes.get(last)
                            .withWarnings(List.of(
                                    "After the ACL changes of this plan, you (%s) will be locked out of changing users and ACLs."
                                            .formatted(caller.principal()))));
        }
        changes.forEach(draft::add);
    }

    private static Change change(AclEntry acl, int line, Verb verb) {
        Privilege privilege = new Privilege(
                acl.allows() ? "ALLOW" : "DENY",
                acl.operation().name(),
                acl.pattern().kind().name(),
                acl.pattern().name(),
                acl.pattern().prefixed(),
                acl.host());
        return new Change(
                target(acl),
                line,
                verb,
                privilege.toString(),
                RoutePermission.onCluster(Operation.ALTER),
                new Action.Metadata<>(verb == Verb.CREATE ? Deciders.ADD_ACLS : Deciders.REMOVE_ACLS, acl));
    }

    private static Target target(AclEntry acl) {
        return new Target(Target.ACL, acl.principal());
    }
}

package io.millrace.metadata.controller.security;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.RoleChanged;
import io.millrace.metadata.controller.Decision;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Evaluates role assignments. Pure. */
public final class RoleDecisions {
    private RoleDecisions() {}

    /** Grants a role to some principals and revokes it from others. The reply is the resulting member set. */
    public static Decision<Set<String>> alter(
            ClusterState state, String role, Collection<String> gets, Collection<String> loses) {
        Change change = new Change(state);
        gets.forEach(member -> change.grant(new RoleMember(role, member)));
        loses.forEach(member -> change.revoke(new RoleMember(role, member)));
        return new Decision<>(change.toChanges(), Set.copyOf(change.membersOf(role)));
    }

    /** Accumulates changes to role membership. Confined to one decision. */
    static final class Change {
        private final Roles before;
        private final Map<String, Set<String>> after = new TreeMap<>();

        Change(ClusterState state) {
            before = state.image().security().acls().roles();
        }

        private Set<String> membersOf(String role) {
            return after.computeIfAbsent(role, name -> new TreeSet<>(before.of(name)));
        }

        /** Grants the role, and returns whether the member did not have it before. */
        boolean grant(RoleMember member) {
            return membersOf(member.role()).add(member.member());
        }

        private void revoke(RoleMember member) {
            membersOf(member.role()).remove(member.member());
        }

        /** Revokes the role assignments whose ACL form matches the filter. */
        void revokeMatching(Predicate<AclEntry> gone) {
            before.members()
                    .forEach((role, members) -> members.stream()
                            .map(member -> new RoleMember(role, member))
                            .filter(member -> gone.test(member.toAcl()))
                            .forEach(this::revoke));
        }

        List<MetadataChange> toChanges() {
            List<MetadataChange> changes = new ArrayList<>();
            after.forEach((role, members) -> {
                if (!members.equals(before.of(role))) {
                    changes.add(new RoleChanged(role, members));
                }
            });
            return changes;
        }
    }
}

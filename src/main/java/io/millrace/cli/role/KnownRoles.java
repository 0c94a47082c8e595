package io.millrace.cli.role;

import io.millrace.cli.acl.AclConversions;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.RoleMember;
import io.millrace.security.access.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;

/**
 * The roles of a cluster: those with members, and those that appear only in ACLs. Immutable.
 *
 * @param byName the roles, sorted by name
 */
record KnownRoles(SortedMap<String, Role> byName) {
    /**
     * One role.
     *
     * @param members the members, sorted
     * @param acls the ACLs that apply to its members
     */
    record Role(List<String> members, List<AclEntry> acls) {
        private static Role none() {
            return new Role(new ArrayList<>(), new ArrayList<>());
        }
    }

    static KnownRoles fetch(Admin admin) throws InterruptedException, ExecutionException {
        SortedMap<String, Role> roles = new TreeMap<>();
        admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .map(AclConversions::of)
                .sorted((one, other) -> one.principal().compareTo(other.principal()))
                .forEach(rule -> {
                    RoleMember.of(rule)
                            .ifPresent(member -> roles.computeIfAbsent(member.role(), name -> Role.none())
                                    .members()
                                    .add(member.member()));
                    if (Roles.isRole(rule.principal())) {
                        roles.computeIfAbsent(RoleNames.parse(rule.principal()), name -> Role.none())
                                .acls()
                                .add(rule);
                    }
                });
        return new KnownRoles(roles);
    }
}

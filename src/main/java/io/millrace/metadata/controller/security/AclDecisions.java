package io.millrace.metadata.controller.security;

import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.metadata.controller.Decision;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Evaluates ACL changes, including role assignments that are expressed as ACLs. Pure. */
public final class AclDecisions {
    private AclDecisions() {}

    /** Creates ACLs, leaving existing ones unchanged. The reply is the number created. */
    public static Decision<Integer> add(ClusterState state, List<AclEntry> wanted) {
        AclSet rules = state.image().security().acls();
        Map<ResourcePattern, Set<AclEntry>> after = new LinkedHashMap<>();
        RoleDecisions.Change roles = new RoleDecisions.Change(state);
        int added = 0;
        for (AclEntry rule : wanted) {
            Optional<RoleMember> member = RoleMember.of(rule);
            if (member.isPresent()) {
                added += roles.grant(member.get()) ? 1 : 0;
                continue;
            }
            added += after.computeIfAbsent(rule.pattern(), pattern -> new LinkedHashSet<>(rules.of(pattern)))
                            .add(rule)
                    ? 1
                    : 0;
        }
        after.entrySet()
                .removeIf(entry ->
                        entry.getValue().size() == rules.of(entry.getKey()).size());
        return new Decision<>(changes(after, roles), added);
    }

    /** Deletes all ACLs that match any of the filters. The reply lists the matches of each filter. */
    public static Decision<List<List<AclEntry>>> remove(ClusterState state, List<Predicate<AclEntry>> filters) {
        List<List<AclEntry>> taken = new ArrayList<>();
        filters.forEach(filter -> taken.add(new ArrayList<>()));
        Predicate<AclEntry> isTaken = rule -> {
            boolean removed = false;
            for (int index = 0; index < filters.size(); index++) {
                if (filters.get(index).test(rule)) {
                    taken.get(index).add(rule);
                    removed = true;
                }
            }
            return removed;
        };
        Map<ResourcePattern, List<AclEntry>> after = new LinkedHashMap<>();
        state.image().security().acls().byPattern().forEach((pattern, rules) -> {
            List<AclEntry> kept = rules.stream().filter(isTaken.negate()).toList();
            if (kept.size() < rules.size()) {
                after.put(pattern, kept);
            }
        });
        RoleDecisions.Change roles = new RoleDecisions.Change(state);
        roles.revokeMatching(isTaken);
        return new Decision<>(changes(after, roles), taken);
    }

    private static List<MetadataChange> changes(
            Map<ResourcePattern, ? extends Collection<AclEntry>> after, RoleDecisions.Change roles) {
        List<MetadataChange> changes = new ArrayList<>();
        after.forEach((pattern, rules) -> changes.add(new AclsChanged(pattern, List.copyOf(rules))));
        changes.addAll(roles.toChanges());
        return changes;
    }
}

package io.millrace.coordinator.group.monitor;

import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.Hysteresis.Level;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The alerts for the groups that one broker coordinates. Owned by the monitor. Holds a condition of each kind for every
 * observed group.
 *
 * <p>Abandoned groups must not drown out important alerts, so an empty group raises an alert only while the number of
 * active alerts of that kind is below a limit. The limit is higher for a group that has lost its members than for one
 * that was never seen with any.
 */
public final class GroupAlerts {

    static final int MAX_OF_ABANDONED_GROUPS = 100;
    static final int MAX_OF_EMPTIED_GROUPS = 500;

    private final AlertRules rules;
    private final Map<String, GroupAlertState> groups = new HashMap<>();
    private final Map<Kind, Map<String, GroupAlert>> active = new EnumMap<>(Kind.class);
    private final List<GroupAlert> raised = new ArrayList<>();
    private final List<GroupAlert> cleared = new ArrayList<>();

    public GroupAlerts(AlertRules rules) {
        this.rules = rules;
    }

    /** The newly raised alerts, the newly cleared ones, and all active ones. Immutable. */
    public record Changes(List<GroupAlert> raised, List<GroupAlert> cleared, List<GroupAlert> active) {}

    /** Updates the alerts of a group from a check whose health has been evaluated. */
    public void observe(GroupLag check, long nowMs) {
        GroupAlertState group = groups.computeIfAbsent(check.groupId(), id -> new GroupAlertState(rules));
        boolean hasMembers = check.isConsuming();
        group.hadMembers |= hasMembers;
        int limit = hasMembers ? Integer.MAX_VALUE : group.hadMembers ? MAX_OF_EMPTIED_GROUPS : MAX_OF_ABANDONED_GROUPS;
        for (GroupFinding finding : group.findings.evaluate(check, nowMs)) {
            boolean isRaised = group.condition(finding.kind(), rules).observe(finding.level(), nowMs);
            updateAlert(check.groupId(), finding, isRaised, limit, nowMs);
        }
    }

    private void updateAlert(String groupId, GroupFinding finding, boolean isRaised, int limit, long nowMs) {
        Kind kind = finding.kind();
        Map<String, GroupAlert> ofKind = active.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
        GroupAlert before = ofKind.get(groupId);
        if (!isRaised && before != null) {
            ofKind.remove(groupId);
            cleared.add(new GroupAlert(kind, groupId, finding.message(), before.raisedMs()));
        } else if (isRaised && finding.level() == Level.BAD && (before != null || ofKind.size() < limit)) {
            // Only a bad finding sets the message: until the alert is cleared it keeps reporting what was wrong.
            GroupAlert alert =
                    new GroupAlert(kind, groupId, finding.message(), before == null ? nowMs : before.raisedMs());
            ofKind.put(groupId, alert);
            if (before == null) {
                raised.add(alert);
            }
        }
    }

    /** Clears the alerts of a group and drops its state. */
    public void remove(String groupId) {
        if (groups.remove(groupId) != null) {
            active.values().stream()
                    .map(ofKind -> ofKind.remove(groupId))
                    .filter(Objects::nonNull)
                    .forEach(cleared::add);
        }
    }

    /** Drops the state of a group that another broker may coordinate now. That does not resolve its alerts. */
    void handOver(String groupId) {
        groups.remove(groupId);
        active.values().forEach(ofKind -> ofKind.remove(groupId));
    }

    /** Returns whether the checks of a group have neither raised this alert, nor shown that its condition is gone. */
    boolean isUndecided(GroupAlert alert) {
        GroupAlertState group = groups.get(alert.groupId());
        Hysteresis condition = group == null ? null : group.conditions.get(alert.kind());
        return condition != null
                && !condition.isCleared()
                && !active.getOrDefault(alert.kind(), Map.of()).containsKey(alert.groupId());
    }

    /** Returns the changes since the last call. */
    public Changes drainChanges() {
        Changes changes = new Changes(
                List.copyOf(raised),
                List.copyOf(cleared),
                active.values().stream()
                        .flatMap(ofKind -> ofKind.values().stream())
                        .toList());
        raised.clear();
        cleared.clear();
        return changes;
    }

    /** The state of one group between checks. */
    private static final class GroupAlertState {

        private final GroupFindings findings;
        private final Map<Kind, Hysteresis> conditions = new EnumMap<>(Kind.class);
        private boolean hadMembers;

        private GroupAlertState(AlertRules rules) {
            findings = new GroupFindings(rules);
        }

        private Hysteresis condition(Kind kind, AlertRules rules) {
            return conditions.computeIfAbsent(kind, _ -> new Hysteresis(rules.clearAfterMs()));
        }
    }
}

package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupLookup;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Deletes offsets that have been unused for {@code offsets.retention.minutes} (KIP-211), and groups that have neither
 * members nor offsets. Owned by its coordinator.
 *
 * <p>A check examines the groups that are in use, have changed, or have an offset that is due. An abandoned group is
 * not examined again until its first offset expires. Checks run in slices, so that requests are served in between.
 */
public final class OffsetExpiry {

    /** The maximum number of events per slice. The rest follow immediately in the next iteration. */
    public static final int SLICE_EVENTS = 1_000;

    /** A slice also ends after it has examined this many offsets and groups. */
    private static final int SLICE_EXAMINED = 20_000;

    /** The due time of a group that has changed. It is before every check. */
    private static final long CHANGED = Long.MIN_VALUE;

    private static final long NEVER = Long.MAX_VALUE;

    private final GroupSettings.Offsets settings;
    private final GroupLookup groups;
    private final CommittedOffsets offsets;
    private final Map<String, Due> dueByGroup = new HashMap<>();
    private final NavigableSet<Due> schedule =
            new TreeSet<>(Comparator.comparingLong(Due::atMs).thenComparing(Due::groupId));

    /** When the check that is in progress began; {@link #NEVER} between checks. */
    private long checkStartMs = NEVER;

    private record Due(long atMs, String groupId) {}

    public OffsetExpiry(GroupSettings.Offsets settings, GroupLookup groups, CommittedOffsets offsets) {
        this.settings = settings;
        this.groups = groups;
        this.offsets = offsets;
    }

    /** Schedules a group for the next check. */
    public void changed(Group group) {
        // A check in progress must end even if groups keep changing.
        long atMs = checkStartMs == NEVER ? CHANGED : checkStartMs + 1;
        Due due = dueByGroup.get(group.groupId());
        if (due == null || due.atMs() > atMs) {
            reschedule(group.groupId(), atMs);
        }
    }

    public void removed(String groupId) {
        Due due = dueByGroup.remove(groupId);
        if (due != null) {
            schedule.remove(due);
        }
    }

    private void reschedule(String groupId, long atMs) {
        removed(groupId);
        Due due = new Due(atMs, groupId);
        dueByGroup.put(groupId, due);
        schedule.add(due);
    }

    /** Runs one slice of a check. */
    public void run(DecisionBuilder<GroupEvent> decisionBuilder) {
        checkStartMs = Math.min(checkStartMs, decisionBuilder.nowMs());
        int events = 0;
        int examined = 0;
        while (!schedule.isEmpty() && schedule.first().atMs() <= checkStartMs) {
            if (events >= SLICE_EVENTS || examined >= SLICE_EXAMINED) {
                decisionBuilder.schedule(new GroupTimer.OffsetExpiry(), 0);
                return;
            }
            String groupId = schedule.first().groupId();
            examined += 1 + offsets.count(groupId);
            events += expire(groups.byId(groupId).orElseThrow(), SLICE_EVENTS - events, decisionBuilder);
        }
        checkStartMs = NEVER;
        offsets.coordinatorEpochs().expire(decisionBuilder.nowMs());
        scheduleNext(decisionBuilder);
    }

    public void scheduleNext(DecisionBuilder<GroupEvent> decisionBuilder) {
        decisionBuilder.schedule(new GroupTimer.OffsetExpiry(), settings.retentionCheckIntervalMs());
    }

    /** Returns the number of events. The group stays due if more of its offsets have expired than the budget allows. */
    private int expire(Group group, int budget, DecisionBuilder<GroupEvent> decisionBuilder) {
        String groupId = group.groupId();
        Map<String, Boolean> subscribed = new HashMap<>();
        List<TopicPartition> expired = new ArrayList<>();
        long[] nextMs = {NEVER};
        offsets.forEach(
                groupId, topic -> !subscribed.computeIfAbsent(topic, group::isSubscribedTo), (partition, committed) -> {
                    long expiresMs = offsets.hasPending(groupId, partition) ? NEVER : expiresMs(group, committed);
                    if (expiresMs > decisionBuilder.nowMs()) {
                        nextMs[0] = Math.min(nextMs[0], expiresMs);
                    } else if (settings.held()
                            .keeps(
                                    groupId,
                                    partition.topic(),
                                    committed.expireTimestampMs().isPresent(),
                                    expiresMs,
                                    decisionBuilder.nowMs())) {
                        nextMs[0] = Math.min(nextMs[0], checkStartMs + 1); // A hold can end at any time.
                    } else {
                        expired.add(partition);
                    }
                });
        expired.stream()
                .limit(budget)
                .forEach(partition -> decisionBuilder.emit(new GroupEvent.OffsetForgotten(groupId, partition)));
        if (expired.size() > budget) {
            return budget;
        }
        // An active group's subscription can change without an event, when a regular expression matches other topics.
        reschedule(groupId, group.isAbandoned() ? nextMs[0] : checkStartMs + 1);
        if (offsets.count(groupId) > 0 || offsets.hasPending(groupId) || !group.isAbandoned()) {
            return expired.size();
        }
        List<GroupEvent> forgetting = group.tombstones();
        forgetting.forEach(decisionBuilder::emit);
        return expired.size() + forgetting.size();
    }

    private long expiresMs(Group group, CommittedOffset committed) {
        return group.unusedSinceMs(committed)
                .map(sinceMs -> committed.expireTimestampMs().orElse(sinceMs + settings.retentionMs()))
                .orElse(NEVER);
    }
}

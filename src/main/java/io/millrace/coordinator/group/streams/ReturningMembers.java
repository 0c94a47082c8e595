package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks instances that restart, so that their tasks stay with their state. An instance is recognized by its process ID, which Kafka
 * Streams keeps in its state directory. Owned by its group and not persisted; holds at most one entry for each task and each member.
 *
 * <p>The next assignment waits in two cases:
 *
 * <ul>
 *   <li>The group is smaller than at its last assignment, because members left or the whole application stopped. It waits until it has
 *       that size again, or until no member has joined or left for the rejoin delay.
 *   <li>A member has been silent since another member of its process joined. The process was probably killed and restarted, and its
 *       tasks are not free before the old session expires.
 * </ul>
 *
 * However often members come and go, a task without a member waits no longer than a session timeout plus the rejoin delay.
 */
final class ReturningMembers {
    private static final long NEVER = Long.MIN_VALUE;

    private final Map<TaskId, String> lastProcess = new HashMap<>();
    private final Set<String> possiblyReplaced = new HashSet<>();

    /** Members at the last assignment; 0 if this coordinator has not seen one. */
    private int assignedSize;

    private boolean hasDepartures;
    private boolean expectsReturns;
    private long firstChangeMs = NEVER;
    private long lastChangeMs;

    /** A member is about to be added to the group. */
    void onJoining(StreamsGroup group, String processId, long nowMs) {
        if (group.members().isEmpty()) {
            expectsReturns = group.hasRun();
            hasDepartures = true;
            firstChangeMs = NEVER;
        }
        group.members().stream()
                .filter(member -> member.spec().processId().equals(processId))
                .forEach(member -> possiblyReplaced.add(member.memberId()));
        changed(nowMs);
    }

    /**
     * A member is about to be removed from the group.
     *
     * @param mayReturn whether it left by itself; a member whose session expired has been waited for already
     */
    void onLeaving(StreamsGroup group, StreamsMember member, boolean mayReturn, long nowMs) {
        Set<TaskId> tasks = member.running().active();
        tasks.forEach(task -> lastProcess.put(task, member.spec().processId()));
        if (!group.isTargetOutdated()) {
            assignedSize = group.members().size();
        }
        if (!hasDepartures) {
            hasDepartures = true;
            firstChangeMs = NEVER;
        }
        expectsReturns |= mayReturn && tasks.stream().anyMatch(task -> needsRestore(group, task));
        changed(nowMs);
    }

    private static boolean needsRestore(StreamsGroup group, TaskId task) {
        return group.softState().isStateful(task)
                && group.members().stream()
                        .noneMatch(
                                other -> other.assignment().assigned().standby().contains(task));
    }

    private void changed(long nowMs) {
        firstChangeMs = firstChangeMs == NEVER ? nowMs : firstChangeMs;
        lastChangeMs = nowMs;
    }

    /** A member has sent a heartbeat or is gone. */
    void resolved(String memberId) {
        possiblyReplaced.remove(memberId);
    }

    /** Whether the next assignment waits for a restarting instance. */
    boolean shouldDelayAssignment(StreamsGroup group, TopologyPlan plan, StreamsGroupConfig rules, long nowMs) {
        long delayMs = rules.rejoinDelayMs();
        boolean inTime = firstChangeMs != NEVER
                && nowMs >= firstChangeMs
                && nowMs < firstChangeMs + rules.sessionTimeoutMs() + delayMs
                && (!hasDepartures || nowMs < lastChangeMs + delayMs);
        return delayMs > 0
                && inTime
                && plan.tasks().hasState()
                && (!possiblyReplaced.isEmpty() || (expectsReturns && isIncomplete(group, plan)));
    }

    /** If the earlier size is unknown, falls back to the task state that the members report. */
    private boolean isIncomplete(StreamsGroup group, TopologyPlan plan) {
        if (assignedSize > 0) {
            return group.members().size() < assignedSize;
        }
        Set<TaskId> missing = new HashSet<>(plan.tasks().stateful());
        group.members()
                .forEach(member ->
                        group.softState().offsets(member.memberId()).keySet().forEach(missing::remove));
        return !missing.isEmpty();
    }

    /** The process that ran each task when it left; a view. */
    Map<TaskId, String> lastProcesses() {
        return Collections.unmodifiableMap(lastProcess);
    }

    /** Tasks have been assigned, which ends the wait. */
    void onAssigned(StreamsGroup group, TopologyPlan plan) {
        assignedSize = group.members().size();
        hasDepartures = false;
        expectsReturns = false;
        firstChangeMs = NEVER;
        lastProcess.keySet().removeIf(task -> !plan.tasks().has(task));
    }

    /** Every member runs its tasks. Processes that are back report their remaining states themselves from now on. */
    void onStable(StreamsGroup group) {
        if (!lastProcess.isEmpty()) {
            Set<String> present = new HashSet<>();
            group.members().forEach(member -> present.add(member.spec().processId()));
            lastProcess.values().removeIf(present::contains);
        }
    }
}

package io.millrace.coordinator.group.streams.task;

import io.millrace.coordinator.group.streams.task.AssignmentState.MemberTasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns each active task to one member, so that task counts differ by at most one. A task stays with its owner unless
 * that would break the balance. A task that moves goes to a member with its state if possible. Confined to one
 * assignment computation.
 */
final class ActiveTaskAssignor {
    /** Interleaves subtopologies, so that both the retained and the moved tasks are spread across them. */
    private static final Comparator<TaskId> ACROSS_SUBTOPOLOGIES =
            Comparator.comparingInt(TaskId::partition).thenComparing(TaskId::subtopology);

    private static final long NO_STATE = -1;

    private final AssignmentState assignmentState;
    private final List<TaskId> tasks;
    /** The minimum number of tasks per member. */
    private final int minQuota;
    /** How many more members may still get one extra task. */
    private int extras;

    /** The members that have each task's state, as a standby or left on disk. */
    private final Map<TaskId, List<MemberTasks>> stateHolders = new HashMap<>();

    ActiveTaskAssignor(AssignmentState assignmentState, List<TaskId> tasks) {
        this.assignmentState = assignmentState;
        this.tasks = tasks;
        this.minQuota = tasks.size() / assignmentState.members().size();
        this.extras = tasks.size() % assignmentState.members().size();
        for (MemberTasks hand : assignmentState.members()) {
            addStateHolder(hand, hand.assignee.current().standby());
            addStateHolder(hand, hand.assignee.current().warmup());
            addStateHolder(hand, hand.assignee.stateOffsets().keySet());
        }
    }

    private void addStateHolder(MemberTasks hand, Set<TaskId> states) {
        states.forEach(task ->
                stateHolders.computeIfAbsent(task, _ -> new ArrayList<>(2)).add(hand));
    }

    void assign() {
        Set<TaskId> open = new LinkedHashSet<>(tasks);
        retainCurrent(open);
        assignByState(open, TaskAssignee.CAUGHT_UP);
        assignByState(open, 0);
        assignByState(open, NO_STATE);
        new StateSwaps(stateHolders, TaskAssignee.CAUGHT_UP).improve(assignmentState);
        new StateSwaps(stateHolders, 0).improve(assignmentState);
    }

    /** The members with the most tasks are the first to keep an extra one. */
    private void retainCurrent(Set<TaskId> open) {
        Map<MemberTasks, List<TaskId>> held = new HashMap<>();
        Set<TaskId> known = new HashSet<>();
        for (MemberTasks hand : assignmentState.members()) {
            List<TaskId> own = new ArrayList<>();
            for (TaskId task : hand.assignee.current().active()) {
                if (open.contains(task) && known.add(task)) {
                    own.add(task);
                }
            }
            own.sort(ACROSS_SUBTOPOLOGIES);
            held.put(hand, own);
        }
        List<MemberTasks> fullestFirst = new ArrayList<>(assignmentState.members());
        fullestFirst.sort((one, other) -> Integer.compare(sizeOf(held, other), sizeOf(held, one)));
        for (MemberTasks hand : fullestFirst) {
            List<TaskId> own = held.getOrDefault(hand, List.of());
            int quota = minQuota;
            if (own.size() > minQuota && extras > 0) {
                quota++;
                extras--;
            }
            retentionOrder(own, held).stream().limit(quota).forEach(task -> {
                hand.activate(task);
                open.remove(task);
            });
        }
    }

    private static int sizeOf(Map<MemberTasks, List<TaskId>> held, MemberTasks hand) {
        return held.getOrDefault(hand, List.of()).size();
    }

    /** If tasks must move, prefers those whose state is already on a member with spare capacity. */
    private List<TaskId> retentionOrder(List<TaskId> own, Map<MemberTasks, List<TaskId>> held) {
        if (own.size() <= minQuota) {
            return own;
        }
        List<TaskId> order = new ArrayList<>(own.size());
        List<TaskId> ready = new ArrayList<>();
        for (TaskId task : own) {
            boolean awaited =
                    stateHolders.getOrDefault(task, List.of()).stream().anyMatch(hand -> sizeOf(held, hand) < minQuota);
            (awaited ? ready : order).add(task);
        }
        order.addAll(ready);
        return order;
    }

    private boolean hasCapacity(MemberTasks hand) {
        return hand.active.size() < minQuota || (hand.active.size() == minQuota && extras > 0);
    }

    /**
     * Assigns open tasks to members whose state has at least the given offset. The most recent state wins, then the spread of
     * subtopologies, then the load.
     */
    private void assignByState(Set<TaskId> open, long minOffset) {
        for (TaskId task : List.copyOf(open)) {
            List<MemberTasks> candidates =
                    minOffset == NO_STATE ? assignmentState.members() : stateHolders.getOrDefault(task, List.of());
            MemberTasks best = null;
            for (MemberTasks hand : candidates) {
                if (hasCapacity(hand)
                        && hand.offsetOf(task) >= minOffset
                        && (best == null || isBetter(hand, best, task))) {
                    best = hand;
                }
            }
            if (best != null) {
                extras -= best.active.size() == minQuota ? 1 : 0;
                best.activate(task);
                open.remove(task);
            }
        }
    }

    private static boolean isBetter(MemberTasks hand, MemberTasks best, TaskId task) {
        int offsets = Long.compare(hand.offsetOf(task), best.offsetOf(task));
        if (offsets != 0) {
            return offsets > 0;
        }
        int ofPart = Integer.compare(hand.activeCount(task.subtopology()), best.activeCount(task.subtopology()));
        if (ofPart != 0) {
            return ofPart < 0;
        }
        int loads = Integer.compare(hand.active.size(), best.active.size());
        return loads != 0 ? loads < 0 : hand.process.load() < best.process.load();
    }
}

package io.millrace.coordinator.group.streams.task;

import io.millrace.coordinator.group.streams.task.AssignmentState.MemberTasks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Rotates active tasks between members so that fewer of them have to restore their state. A greedy assignment can fill
 * a member before it reaches a task whose state is only there, so this searches for an augmenting path, as in bipartite
 * matching. A rotation stays within one subtopology, so every member keeps its task count for each. Confined to one
 * assignment computation.
 */
final class StateSwaps {
    private final Map<TaskId, List<MemberTasks>> stateHolders;
    private final long minOffset;

    /**
     * Creates an optimizer for one threshold of state freshness.
     *
     * @param stateHolders the members that have any state for each task
     * @param minOffset state below this offset is ignored
     */
    StateSwaps(Map<TaskId, List<MemberTasks>> stateHolders, long minOffset) {
        this.stateHolders = stateHolders;
        this.minOffset = minOffset;
    }

    private record Move(TaskId task, MemberTasks from) {}

    void improve(AssignmentState assignmentState) {
        for (MemberTasks hand : assignmentState.members()) {
            // Members from which a search found no way back are not searched again, which keeps this linear for each
            // member.
            Map<String, Map<MemberTasks, Move>> searched = new HashMap<>();
            Deque<TaskId> open = new ArrayDeque<>(new TreeSet<>(hand.active));
            while (!open.isEmpty()) {
                TaskId task = open.removeFirst();
                if (!hasState(hand, task) && stateHolders.containsKey(task)) {
                    Map<MemberTasks, Move> reached = searched.computeIfAbsent(task.subtopology(), _ -> new HashMap<>());
                    rotate(task, hand, reached).ifPresent(received -> {
                        reached.clear();
                        open.addLast(received);
                    });
                }
            }
        }
    }

    /**
     * Moves a task to its state, if a chain of moves that loses no state gives its member another task instead.
     *
     * @return that other task, which may have its state elsewhere too
     */
    private Optional<TaskId> rotate(TaskId task, MemberTasks start, Map<MemberTasks, Move> reached) {
        Deque<MemberTasks> queue = new ArrayDeque<>();
        offer(new Move(task, start), reached, queue);
        while (!queue.isEmpty()) {
            MemberTasks hand = queue.removeFirst();
            for (TaskId other : new TreeSet<>(hand.active)) {
                if (other.subtopology().equals(task.subtopology())) {
                    if (hasState(start, other) || !hasState(hand, other)) {
                        apply(new Move(other, hand), start, reached);
                        return Optional.of(other);
                    }
                    offer(new Move(other, hand), reached, queue);
                }
            }
        }
        return Optional.empty();
    }

    private void offer(Move move, Map<MemberTasks, Move> reached, Deque<MemberTasks> queue) {
        for (MemberTasks hand : stateHolders.getOrDefault(move.task(), List.of())) {
            if (hasState(hand, move.task()) && reached.putIfAbsent(hand, move) == null) {
                queue.addLast(hand);
            }
        }
    }

    private static void apply(Move last, MemberTasks start, Map<MemberTasks, Move> reached) {
        Move move = last;
        MemberTasks to = start;
        while (true) {
            move.from().deactivate(move.task());
            to.activate(move.task());
            to = move.from();
            if (to.equals(start)) {
                return;
            }
            move = Objects.requireNonNull(reached.get(to));
        }
    }

    private boolean hasState(MemberTasks hand, TaskId task) {
        // Only what is on disk counts: a standby that this assignment has just planned has no state yet.
        return hand.assignee.stateOffsets().getOrDefault(task, -1L) >= minOffset;
    }
}

package io.millrace.coordinator.group.streams.task;

import io.millrace.coordinator.group.streams.task.AssignmentState.Hand;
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
    private static final Comparator<TaskId> ACROSS_PARTS =
            Comparator.comparingInt(TaskId::partition).thenComparing(TaskId::subtopology);

    private static final long NO_STATE = -1;

    private final AssignmentState assignmentState;
    private final List<TaskId> tasks;
    /** The minimum number of tasks per member. */
    private final int share;
    /** How many more members may still get one extra task. */
    private int extras;

    /** The members that have each task's state, as a standby or left on disk. */
    private final Map<TaskId, List<Hand>> copies = new HashMap<>();

    ActiveTaskAssignor(AssignmentState assignmentState, List<TaskId> tasks) {
        this.assignmentState = assignmentState;
        this.tasks = tasks;
        this.share = tasks.size() / assignmentState.hands().size();
        this.extras = tasks.size() % assignmentState.hands().size();
        for (Hand hand : assignmentState.hands()) {
            note(hand, hand.runner.current().standby());
            note(hand, hand.runner.current().warmup());
            note(hand, hand.runner.states().keySet());
        }
    }

    private void note(Hand hand, Set<TaskId> states) {
        states.forEach(task ->
                copies.computeIfAbsent(task, unused -> new ArrayList<>(2)).add(hand));
    }

    void assign() {
        Set<TaskId> open = new LinkedHashSet<>(tasks);
        keep(open);
        place(open, TaskAssignee.CAUGHT_UP);
        place(open, 0);
        place(open, NO_STATE);
        new StateSwaps(copies, TaskAssignee.CAUGHT_UP).improve(assignmentState);
        new StateSwaps(copies, 0).improve(assignmentState);
    }

    /** The members with the most tasks are the first to keep an extra one. */
    private void keep(Set<TaskId> open) {
        Map<Hand, List<TaskId>> held = new HashMap<>();
        Set<TaskId> known = new HashSet<>();
        for (Hand hand : assignmentState.hands()) {
            List<TaskId> own = new ArrayList<>();
            for (TaskId task : hand.runner.current().active()) {
                if (open.contains(task) && known.add(task)) {
                    own.add(task);
                }
            }
            own.sort(ACROSS_PARTS);
            held.put(hand, own);
        }
        List<Hand> fullestFirst = new ArrayList<>(assignmentState.hands());
        fullestFirst.sort((one, other) -> Integer.compare(sizeOf(held, other), sizeOf(held, one)));
        for (Hand hand : fullestFirst) {
            List<TaskId> own = held.getOrDefault(hand, List.of());
            int quota = share;
            if (own.size() > share && extras > 0) {
                quota++;
                extras--;
            }
            stayLonger(own, held).stream().limit(quota).forEach(task -> {
                hand.activate(task);
                open.remove(task);
            });
        }
    }

    private static int sizeOf(Map<Hand, List<TaskId>> held, Hand hand) {
        return held.getOrDefault(hand, List.of()).size();
    }

    /** If tasks must move, prefers those whose state is already on a member with spare capacity. */
    private List<TaskId> stayLonger(List<TaskId> own, Map<Hand, List<TaskId>> held) {
        if (own.size() <= share) {
            return own;
        }
        List<TaskId> order = new ArrayList<>(own.size());
        List<TaskId> ready = new ArrayList<>();
        for (TaskId task : own) {
            boolean awaited =
                    copies.getOrDefault(task, List.of()).stream().anyMatch(hand -> sizeOf(held, hand) < share);
            (awaited ? ready : order).add(task);
        }
        order.addAll(ready);
        return order;
    }

    private boolean hasRoom(Hand hand) {
        return hand.active.size() < share || (hand.active.size() == share && extras > 0);
    }

    /**
     * Assigns open tasks to members whose state has at least the given offset. The most recent state wins, then the spread of
     * subtopologies, then the load.
     */
    private void place(Set<TaskId> open, long minOffset) {
        for (TaskId task : List.copyOf(open)) {
            List<Hand> candidates =
                    minOffset == NO_STATE ? assignmentState.hands() : copies.getOrDefault(task, List.of());
            Hand best = null;
            for (Hand hand : candidates) {
                if (hasRoom(hand) && hand.offsetOf(task) >= minOffset && (best == null || isBetter(hand, best, task))) {
                    best = hand;
                }
            }
            if (best != null) {
                extras -= best.active.size() == share ? 1 : 0;
                best.activate(task);
                open.remove(task);
            }
        }
    }

    private static boolean isBetter(Hand hand, Hand best, TaskId task) {
        int offsets = Long.compare(hand.offsetOf(task), best.offsetOf(task));
        if (offsets != 0) {
            return offsets > 0;
        }
        int ofPart = Integer.compare(hand.activeOf(task.subtopology()), best.activeOf(task.subtopology()));
        if (ofPart != 0) {
            return ofPart < 0;
        }
        int loads = Integer.compare(hand.active.size(), best.active.size());
        return loads != 0 ? loads < 0 : hand.process.load() < best.process.load();
    }
}

package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** An index of the member that runs each task and the processes that have its state open. Confined to one decision. */
final class TaskHolders {
    private final Map<TaskId, String> active = new HashMap<>();
    private final Map<TaskId, String> activeProcess = new HashMap<>();
    private final Map<TaskId, Set<StateHolder>> stateHolders = new HashMap<>();

    private record StateHolder(String processId, String memberId) {}

    TaskHolders(Collection<StreamsMember> members) {
        for (StreamsMember member : members) {
            String processId = member.spec().processId();
            StateHolder copy = new StateHolder(processId, member.memberId());
            member.running().active().forEach(task -> {
                active.put(task, member.memberId());
                activeProcess.put(task, processId);
            });
            member.running().standby().forEach(task -> addHolder(task, copy));
            member.running().warmup().forEach(task -> addHolder(task, copy));
        }
    }

    private void addHolder(TaskId task, StateHolder copy) {
        stateHolders.computeIfAbsent(task, _ -> new HashSet<>(2)).add(copy);
    }

    /** Returns whether no other member runs the task and no other member of the same process has its state open. */
    boolean isFreeForActive(StreamsMember member, TaskId task) {
        String holder = active.get(task);
        return (holder == null || holder.equals(member.memberId())) && !isOpenInSameProcess(member, task);
    }

    /** Whether no other member of the same process runs a task or has its state open. */
    boolean isFreeForStandby(StreamsMember member, TaskId task) {
        boolean runsBeside = member.spec().processId().equals(activeProcess.get(task))
                && !member.memberId().equals(active.get(task));
        return !runsBeside && !isOpenInSameProcess(member, task);
    }

    private boolean isOpenInSameProcess(StreamsMember member, TaskId task) {
        return stateHolders.getOrDefault(task, Set.of()).stream()
                .anyMatch(copy -> copy.processId().equals(member.spec().processId())
                        && !copy.memberId().equals(member.memberId()));
    }
}

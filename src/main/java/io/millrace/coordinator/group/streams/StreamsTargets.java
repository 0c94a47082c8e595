package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.command.StreamsGroupDescribe.TaskMove;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import io.millrace.coordinator.group.streams.task.StreamsTaskAssignor;
import io.millrace.coordinator.group.streams.task.TaskAssignee;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes a streams group's target assignment and records the reason for each task move. Stateless. */
final class StreamsTargets {
    private StreamsTargets() {}

    /** Computes the target assignment for the group epoch and persists the changes. */
    static void compute(
            StreamsGroup group,
            TopologyPlan plan,
            StreamsGroupConfig rules,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Map<String, Map<TaskId, Long>> states = statesByProcess(group);
        List<TaskAssignee> runners = group.members().stream()
                .map(member -> new TaskAssignee(
                        member.memberId(),
                        member.spec().processId(),
                        member.spec().tags(),
                        member.target(),
                        states.getOrDefault(member.spec().processId(), Map.of())))
                .toList();
        Map<String, Tasks> targets =
                StreamsTaskAssignor.assign(runners, plan.tasks(), rules.standbyReplicas(), rules.rackTags());
        group.softState().recordMoves(moves(runners, targets, decisionBuilder.nowMs()));
        for (TaskAssignee runner : runners) {
            Tasks target = targets.getOrDefault(runner.memberId(), Tasks.NONE);
            if (!target.equals(runner.current())) {
                decisionBuilder.emit(new StreamsGroupEvent.TargetAssigned(group.groupId(), runner.memberId(), target));
            }
        }
        // An empty assignment must not delay the next one by the assignment interval.
        decisionBuilder.emit(new StreamsGroupEvent.TargetEpoch(
                group.groupId(), group.groupEpoch(), plan.isReady() ? decisionBuilder.nowMs() : 0));
    }

    /** Returns the local state of each process: the tasks that its members report, run, or ran before a restart. */
    private static Map<String, Map<TaskId, Long>> statesByProcess(StreamsGroup group) {
        Map<String, Map<TaskId, Long>> states = new HashMap<>();
        for (StreamsMember member : group.members()) {
            Map<TaskId, Long> own = states.computeIfAbsent(member.spec().processId(), _ -> new HashMap<>());
            group.softState()
                    .offsets(member.memberId())
                    .forEach((task, offset) -> own.merge(task, Math.max(0, offset), Math::max));
            member.running().active().forEach(task -> own.put(task, TaskAssignee.CAUGHT_UP));
        }
        group.softState().returning().lastProcesses().forEach((task, processId) -> {
            Map<TaskId, Long> own = states.get(processId);
            if (own != null) {
                own.put(task, TaskAssignee.CAUGHT_UP);
            }
        });
        return states;
    }

    private static List<TaskMove> moves(List<TaskAssignee> runners, Map<String, Tasks> targets, long nowMs) {
        Map<TaskId, TaskAssignee> before = new HashMap<>();
        runners.forEach(runner -> runner.current().active().forEach(task -> before.put(task, runner)));
        List<TaskMove> moves = new ArrayList<>();
        for (TaskAssignee runner : runners) {
            for (TaskId task :
                    targets.getOrDefault(runner.memberId(), Tasks.NONE).active()) {
                TaskAssignee holder = before.get(task);
                if (holder == null || !holder.equals(runner)) {
                    moves.add(new TaskMove(
                            task,
                            Optional.ofNullable(holder).map(TaskAssignee::memberId),
                            runner.memberId(),
                            nowMs,
                            moveReason(task, holder, runner, targets)));
                }
            }
        }
        return moves;
    }

    private static String moveReason(
            TaskId task, @Nullable TaskAssignee holder, TaskAssignee taker, Map<String, Tasks> targets) {
        String there =
                taker.current().standby().contains(task) || taker.stateOffsets().containsKey(task)
                        ? " and has local state for the task"
                        : "";
        if (holder == null) {
            return "the task was unassigned; the new owner had spare capacity" + there;
        }
        int had = holder.current().active().size();
        int has = targets.getOrDefault(holder.memberId(), Tasks.NONE).active().size();
        return "the previous owner went from " + had + " to " + has
                + " active tasks to balance the load; the new owner had spare capacity" + there;
    }
}

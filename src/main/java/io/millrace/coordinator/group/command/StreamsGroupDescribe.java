package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.StreamsMemberSpec;
import io.millrace.coordinator.group.event.StreamsTopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import io.millrace.coordinator.group.streams.task.Tasks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes a streams group. Fails with GROUP_ID_NOT_FOUND if there is no such group of that type. Immutable. */
public record StreamsGroupDescribe(String groupId) implements GroupCommand<StreamsGroupDescribe.Reply> {

    /**
     * The group description. The state uses Kafka's name.
     *
     * @param topology the topology, with partition counts once all of its topics exist
     * @param moves the most recent moves of active tasks, oldest first
     */
    public record Reply(
            String groupId,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            String assignorName,
            Optional<StreamsTopology> topology,
            List<StreamsGroupHeartbeat.Status> problems,
            List<DescribedMember> members,
            List<TaskMove> moves) {}

    /**
     * A member, which is one stream thread of an instance.
     *
     * @param running the tasks that it may still be running, including those pending revocation
     * @param offsets the task offsets that it has reported
     * @param endOffsets the changelog end offsets of those tasks
     */
    public record DescribedMember(
            String memberId,
            int memberEpoch,
            StreamsMemberSpec spec,
            Tasks running,
            Tasks target,
            Map<TaskId, Long> offsets,
            Map<TaskId, Long> endOffsets) {}

    /**
     * A reassignment of an active task, with its reason.
     *
     * @param from empty if the task had no owner
     */
    public record TaskMove(TaskId task, Optional<String> from, String to, long atMs, String reason) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.describeStreams(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;

/** Removes the offsets of deleted partitions from every group of this shard. Immutable. */
public record DeletePartitionOffsets(List<Deleted> partitions) implements GroupCommand<DeletePartitionOffsets.Reply> {

    public DeletePartitionOffsets {
        partitions = List.copyOf(partitions);
    }

    /** A deleted partition. If the topic has been recreated, the offsets of the new topic are kept. */
    public record Deleted(TopicId topicId, TopicPartition partition) {}

    /** The number of committed offsets removed. */
    public record Reply(int count) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.deletePartitionOffsets(this, replyTo, decisionBuilder);
    }
}

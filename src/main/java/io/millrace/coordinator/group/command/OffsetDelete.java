package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/** Deletes committed offsets. Fails for topics that an active group subscribes to (KIP-496). Immutable. */
public record OffsetDelete(String groupId, List<TopicPartition> partitions)
        implements GroupCommand<OffsetDelete.Reply> {

    public OffsetDelete {
        partitions = List.copyOf(partitions);
    }

    /** The result for each partition, in request order. */
    public record Reply(List<DeletedOffset> partitions) {}

    /** The result for one partition. No error means that it no longer has a committed offset. */
    public record DeletedOffset(TopicPartition partition, Optional<OperationError> error) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.deleteOffsets(this, replyTo, decisionBuilder);
    }
}

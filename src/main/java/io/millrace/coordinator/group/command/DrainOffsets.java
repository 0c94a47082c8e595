package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Set;

/**
 * Finds the transactions that have pending offsets for topics that are about to be deleted. Immutable.
 *
 * @param closeMs how long the shard then rejects transactional offsets for these topics; 0 for a plan
 */
public record DrainOffsets(Set<TopicId> topics, long closeMs) implements GroupCommand<DrainOffsets.Reply> {

    public DrainOffsets {
        topics = Set.copyOf(topics);
    }

    /** The producers of the transactions. */
    public record Reply(Set<Long> producerIds) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.drainOffsets(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.common.TopicId;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;

/**
 * Records that an administrator alters or deletes offsets of a share group, which must be empty. Immutable.
 *
 * @param added the topics that now have share state; the group is created if it does not exist
 * @param removed the topics whose share state is deleted
 */
public record AlterSharedTopics(String groupId, List<SharedTopic> added, List<TopicId> removed)
        implements GroupCommand<AlterSharedTopics.Reply> {
    /** The topics that have share state after the change. */
    public record Reply(List<SharedTopic> initialized) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.alterSharedTopics(this, replyTo, decisionBuilder);
    }
}

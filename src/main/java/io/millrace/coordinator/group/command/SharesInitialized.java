package io.millrace.coordinator.group.command;

import io.millrace.common.Refusal;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link InitializeShares}. Immutable.
 *
 * @param refusal empty if all partitions are initialized and can be assigned; otherwise they are retried
 */
public record SharesInitialized(String groupId, List<SharedTopic> topics, Optional<Refusal> refusal)
        implements GroupCommand<SharesInitialized.Reply> {
    public record Reply() {}

    @Override
    public void decideOn(GroupDecisions decisions, ReplyToken<Reply> replyTo, Turn<GroupEvent> turn) {
        decisions.sharesInitialized(this, replyTo, turn);
    }
}

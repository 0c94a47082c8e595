package io.millrace.coordinator.group.command;

import io.millrace.common.Refusal;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;
import java.util.Optional;

/** The result of {@link ForgetShares}. An error means that not all of the state was deleted. Immutable. */
public record SharesForgotten(String groupId, List<SharedTopic> topics, Optional<Refusal> refusal)
        implements GroupCommand<SharesForgotten.Reply> {
    public record Reply() {}

    @Override
    public void decideOn(GroupDecisions decisions, ReplyToken<Reply> replyTo, Turn<GroupEvent> turn) {
        decisions.sharesForgotten(this, replyTo, turn);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;
import java.util.Optional;

/** The result of {@link DeleteShareState}. An error means that not all of the state was deleted. Immutable. */
public record ShareStateDeleted(String groupId, List<SharedTopic> topics, Optional<OperationError> error)
        implements GroupCommand<ShareStateDeleted.Reply> {
    public record Reply() {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.onShareStateDeleted(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link InitializeShareState}. Immutable.
 *
 * @param error empty if all partitions are initialized and can be assigned; otherwise they are retried
 */
public record ShareStateInitialized(String groupId, List<SharedTopic> topics, Optional<OperationError> error)
        implements GroupCommand<ShareStateInitialized.Reply> {
    public record Reply() {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.onShareStateInitialized(this, replyTo, decisionBuilder);
    }
}

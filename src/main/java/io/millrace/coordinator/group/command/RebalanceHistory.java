package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;

/**
 * Fetches a group's rebalances since this broker became its coordinator. Fails with GROUP_ID_NOT_FOUND if there is no
 * such group. Immutable.
 */
public record RebalanceHistory(String groupId) implements GroupCommand<RebalanceHistory.Reply> {

    /** The most recent rebalances, oldest first, and the total count. */
    public record Reply(List<Rebalance> rebalances, long count) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.history(this, replyTo, decisionBuilder);
    }
}

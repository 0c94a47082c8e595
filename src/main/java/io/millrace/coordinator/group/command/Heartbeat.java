package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Optional;

/** The heartbeat of a classic group member. Fails with REBALANCE_IN_PROGRESS if the member must rejoin. Immutable. */
public record Heartbeat(String groupId, String memberId, Optional<String> groupInstanceId, int generationId)
        implements GroupCommand<Heartbeat.Reply> {

    /** The session was renewed. */
    public record Reply() {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.heartbeat(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;

/** Deletes an empty group and its offsets. Immutable. */
public record DeleteGroup(String groupId) implements GroupCommand<DeleteGroup.Reply> {

    /** The group was deleted. */
    public record Reply() {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.delete(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.command;

import io.millrace.common.OperationError;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.List;
import java.util.Optional;

/** Removes members immediately, at their own request or an administrator's (KIP-345). Immutable. */
public record LeaveGroup(String groupId, List<LeavingMember> members) implements GroupCommand<LeaveGroup.Reply> {

    public LeaveGroup {
        members = List.copyOf(members);
    }

    /** A member to remove. It is identified by instance ID alone if the member ID is empty. */
    public record LeavingMember(String memberId, Optional<String> groupInstanceId, String reason) {}

    /** The result for each member, in request order. */
    public record Reply(List<MemberResult> members) {}

    /** The result for one member. No error means that it was removed. */
    public record MemberResult(String memberId, Optional<String> groupInstanceId, Optional<OperationError> error) {}

    @Override
    public void dispatch(
            GroupCommandHandler decisions, ReplyToken<Reply> replyTo, DecisionBuilder<GroupEvent> decisionBuilder) {
        decisions.leave(this, replyTo, decisionBuilder);
    }
}

package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.LeaveGroup;
import io.millrace.coordinator.group.common.GroupErrors;
import io.millrace.coordinator.group.common.PollTimeoutDetector;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles members that leave voluntarily or are removed by an administrator. Stateless; mutates the groups of its
 * worker.
 */
public final class ClassicLeave {
    private final ClassicRemoval removal;

    public ClassicLeave(ClassicRemoval removal) {
        this.removal = removal;
    }

    public void leave(
            ClassicGroup group,
            LeaveGroup leave,
            ReplyToken<LeaveGroup.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        List<LeaveGroup.MemberResult> left = new ArrayList<>(leave.members().size());
        for (LeaveGroup.LeavingMember leaving : leave.members()) {
            left.add(new LeaveGroup.MemberResult(
                    leaving.memberId(), leaving.groupInstanceId(), leaveOne(group, leaving, decisionBuilder)));
        }
        decisionBuilder.respond(replyTo, new LeaveGroup.Reply(left));
    }

    /** Returns the response for a group that does not exist: every member is unknown. */
    public static LeaveGroup.Reply unknownGroupResponse(LeaveGroup leave) {
        return new LeaveGroup.Reply(leave.members().stream()
                .map(leaving -> new LeaveGroup.MemberResult(
                        leaving.memberId(),
                        leaving.groupInstanceId(),
                        Optional.of(GroupErrors.unknownMember(leave.groupId(), leaving.memberId()))))
                .toList());
    }

    private Optional<OperationError> leaveOne(
            ClassicGroup group, LeaveGroup.LeavingMember leaving, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.members().pendingJoins().contains(leaving.memberId())) {
            removal.removePending(group, leaving.memberId(), decisionBuilder);
            return Optional.empty();
        }
        Outcome<ClassicMember> admission = find(group, leaving);
        if (admission instanceof Outcome.Done<ClassicMember> member) {
            RebalanceCause cause = PollTimeoutDetector.onLeave(member.value().id(), leaving.reason());
            removal.remove(group, member.value(), cause, decisionBuilder);
            return Optional.empty();
        }
        return Optional.of(admission.error());
    }

    /** An administrator knows only the instance id. */
    private static Outcome<ClassicMember> find(ClassicGroup group, LeaveGroup.LeavingMember leaving) {
        if (!leaving.memberId().isEmpty()) {
            return ClassicMemberValidator.validateMember(group, leaving.memberId(), leaving.groupInstanceId());
        }
        return leaving.groupInstanceId()
                .flatMap(group.members()::byInstance)
                .map(Outcome::done)
                .orElseGet(() -> new Outcome.Refused<>(GroupErrors.unknownMember(
                        group.groupId(), leaving.groupInstanceId().orElse(""))));
    }
}

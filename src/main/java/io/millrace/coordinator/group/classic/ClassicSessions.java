package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.Heartbeat;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.event.GroupEvent;
import java.util.Optional;

/** Handles heartbeats and session timeouts of classic members. Stateless; mutates the groups of its worker. */
public final class ClassicSessions {
    private final ClassicRemoval removal;

    public ClassicSessions(ClassicRemoval removal) {
        this.removal = removal;
    }

    public void heartbeat(
            ClassicGroup group,
            Heartbeat heartbeat,
            ReplyToken<Heartbeat.Reply> replyTo,
            DecisionBuilder<GroupEvent> decisionBuilder) {
        Outcome<ClassicMember> admission = ClassicMemberValidator.validateMember(
                group, heartbeat.memberId(), heartbeat.groupInstanceId(), heartbeat.generationId());
        if (admission instanceof Outcome.Done<ClassicMember> known) {
            ClassicRebalance.startSession(group, known.value(), decisionBuilder);
            if (group.state() == GroupState.PREPARING_REBALANCE) {
                decisionBuilder.reject(
                        replyTo,
                        Reason.REBALANCE_IN_PROGRESS,
                        "Group " + group.groupId() + " is rebalancing. The member must rejoin the group.");
            } else {
                decisionBuilder.respond(replyTo, new Heartbeat.Reply());
            }
        } else if (admission instanceof Outcome.Refused<ClassicMember> refused) {
            decisionBuilder.reject(replyTo, refused.error());
        }
    }

    /** Handles the session timeout of a member or of a pending member ID. */
    public void onSessionTimeout(ClassicGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.members().pendingJoins().contains(memberId)) {
            removal.removePending(group, memberId, decisionBuilder);
            return;
        }
        Optional<ClassicMember> silent = group.members().byId(memberId).filter(member -> !member.isAwaitingResponse());
        silent.ifPresent(member -> removal.remove(
                group,
                member,
                RebalanceCause.failure(
                        "member " + memberId + " sent no heartbeat for " + member.sessionTimeoutMs() + " ms"),
                decisionBuilder));
    }

    /**
     * Treats an offset commit as a heartbeat, except while the member awaits its assignment and commits are rejected.
     */
    public void onOffsetCommit(ClassicGroup group, OffsetCommit commit, DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean counts = group.state() == GroupState.STABLE || group.state() == GroupState.PREPARING_REBALANCE;
        if (counts && commit.generationId() == group.generationId()) {
            group.members()
                    .byId(commit.memberId())
                    .ifPresent(member -> ClassicRebalance.startSession(group, member, decisionBuilder));
        }
    }

    /** Starts a full session timeout for each member of a loaded group. */
    public void onLoaded(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.members().all().forEach(member -> ClassicRebalance.startSession(group, member, decisionBuilder));
    }
}

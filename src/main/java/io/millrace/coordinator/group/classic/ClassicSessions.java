package io.millrace.coordinator.group.classic;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.group.command.Heartbeat;
import io.millrace.coordinator.group.command.OffsetCommit;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.common.RebalanceCause;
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
        Outcome<ClassicMember> admission = ClassicMemberValidator.ofMember(
                group, heartbeat.memberId(), heartbeat.groupInstanceId(), heartbeat.generationId());
        if (admission instanceof Outcome.Done<ClassicMember> known) {
            ClassicRebalance.startSession(group, known.value(), decisionBuilder);
            if (group.state() == GroupState.PREPARING_REBALANCE) {
                decisionBuilder.refuse(
                        replyTo,
                        Reason.REBALANCE_IN_PROGRESS,
                        "Group " + group.groupId() + " is rebalancing. The member must rejoin the group.");
            } else {
                decisionBuilder.answer(replyTo, new Heartbeat.Reply());
            }
        } else if (admission instanceof Outcome.Refused<ClassicMember> refused) {
            decisionBuilder.refuse(replyTo, refused.refusal());
        }
    }

    /** Handles the session timeout of a member or of a pending member ID. */
    public void onSessionOver(ClassicGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.members().pendingJoins().contains(memberId)) {
            removal.removePending(group, memberId, decisionBuilder);
            return;
        }
        Optional<ClassicMember> silent = group.members().byId(memberId).filter(member -> !member.mayBeSilent());
        silent.ifPresent(member -> removal.remove(
                group,
                member,
                RebalanceCause.trouble(
                        "member " + memberId + " sent no heartbeat for " + member.sessionTimeoutMs() + " ms"),
                decisionBuilder));
    }

    /**
     * Treats an offset commit as a heartbeat, except while the member awaits its assignment and commits are rejected.
     */
    public void committed(ClassicGroup group, OffsetCommit commit, DecisionBuilder<GroupEvent> decisionBuilder) {
        boolean counts = group.state() == GroupState.STABLE || group.state() == GroupState.PREPARING_REBALANCE;
        if (counts && commit.generationId() == group.generationId()) {
            group.members()
                    .byId(commit.memberId())
                    .ifPresent(member -> ClassicRebalance.startSession(group, member, decisionBuilder));
        }
    }

    /** Starts a full session timeout for each member of a loaded group. */
    public void loaded(ClassicGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.members().all().forEach(member -> ClassicRebalance.startSession(group, member, decisionBuilder));
    }
}

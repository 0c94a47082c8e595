package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ReconciliationState;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.StreamsSettings;

/** Manages the session and rebalance timeouts of streams group members. Stateless; mutates the groups of its worker. */
public final class StreamsSessions {
    private final StreamsSettings settings;
    private final StreamsMembership enrolment;

    StreamsSessions(StreamsSettings settings, StreamsMembership enrolment) {
        this.settings = settings;
        this.enrolment = enrolment;
    }

    void start(StreamsGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.moment().heard(memberId, decisionBuilder.nowMs());
        decisionBuilder.schedule(
                new GroupTimer.Session(group.groupId(), memberId),
                settings.of(group.groupId()).sessionTimeoutMs());
    }

    /** Limits the time that a member has to revoke tasks. */
    void watchRevocation(StreamsGroup group, StreamsMember member, DecisionBuilder<GroupEvent> decisionBuilder) {
        GroupTimer timer = new GroupTimer.Revocation(group.groupId(), member.memberId());
        if (member.progress().phase() == ReconciliationState.UNREVOKED_PARTITIONS) {
            decisionBuilder.schedule(timer, member.spec().rebalanceTimeoutMs());
        } else {
            decisionBuilder.cancel(timer);
        }
    }

    public void onSessionOver(StreamsGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        int timeoutMs = settings.of(group.groupId()).sessionTimeoutMs();
        remove(group, memberId, "sent no heartbeat for " + timeoutMs + " ms", decisionBuilder);
    }

    /** Fences a member that has not revoked its tasks within its rebalance timeout. */
    public void onRevocationOver(StreamsGroup group, String memberId, DecisionBuilder<GroupEvent> decisionBuilder) {
        if (group.member(memberId)
                .filter(member -> member.progress().phase() == ReconciliationState.UNREVOKED_PARTITIONS)
                .isPresent()) {
            remove(group, memberId, "did not revoke its tasks within the rebalance timeout", decisionBuilder);
        }
    }

    private void remove(StreamsGroup group, String memberId, String why, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.member(memberId).ifPresent(member -> {
            group.moment().returning().leaving(group, member, false, decisionBuilder.nowMs());
            enrolment.remove(
                    group, memberId, RebalanceCause.trouble("member " + memberId + " " + why), decisionBuilder);
        });
    }

    /** Restarts the timeouts of all loaded members. */
    public void loaded(StreamsGroup group, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.moment().loaded(decisionBuilder.nowMs());
        for (StreamsMember member : group.members()) {
            start(group, member.memberId(), decisionBuilder);
            if (member.progress().phase() == ReconciliationState.UNREVOKED_PARTITIONS) {
                watchRevocation(group, member, decisionBuilder);
            }
        }
    }
}

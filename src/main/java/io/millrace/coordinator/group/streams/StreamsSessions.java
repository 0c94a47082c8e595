package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberPhase;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.RebalanceCause;
import io.millrace.coordinator.group.shared.StreamsSettings;

/** Manages the session and rebalance timeouts of streams group members. Stateless; mutates the groups of its worker. */
public final class StreamsSessions {
    private final StreamsSettings settings;
    private final StreamsEnrolment enrolment;

    StreamsSessions(StreamsSettings settings, StreamsEnrolment enrolment) {
        this.settings = settings;
        this.enrolment = enrolment;
    }

    void start(StreamsGroup group, String memberId, Turn<GroupEvent> turn) {
        group.moment().heard(memberId, turn.nowMs());
        turn.schedule(
                new GroupTimer.Session(group.groupId(), memberId),
                settings.of(group.groupId()).sessionTimeoutMs());
    }

    /** Limits the time that a member has to revoke tasks. */
    void watchRevocation(StreamsGroup group, StreamsMember member, Turn<GroupEvent> turn) {
        GroupTimer timer = new GroupTimer.Revocation(group.groupId(), member.memberId());
        if (member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS) {
            turn.schedule(timer, member.spec().rebalanceTimeoutMs());
        } else {
            turn.cancel(timer);
        }
    }

    public void onSessionOver(StreamsGroup group, String memberId, Turn<GroupEvent> turn) {
        int timeoutMs = settings.of(group.groupId()).sessionTimeoutMs();
        remove(group, memberId, "sent no heartbeat for " + timeoutMs + " ms", turn);
    }

    /** Fences a member that has not revoked its tasks within its rebalance timeout. */
    public void onRevocationOver(StreamsGroup group, String memberId, Turn<GroupEvent> turn) {
        if (group.member(memberId)
                .filter(member -> member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS)
                .isPresent()) {
            remove(group, memberId, "did not revoke its tasks within the rebalance timeout", turn);
        }
    }

    private void remove(StreamsGroup group, String memberId, String why, Turn<GroupEvent> turn) {
        group.member(memberId).ifPresent(member -> {
            group.moment().returning().leaving(group, member, false, turn.nowMs());
            enrolment.remove(group, memberId, RebalanceCause.trouble("member " + memberId + " " + why), turn);
        });
    }

    /** Restarts the timeouts of all loaded members. */
    public void loaded(StreamsGroup group, Turn<GroupEvent> turn) {
        group.moment().loaded(turn.nowMs());
        for (StreamsMember member : group.members()) {
            start(group, member.memberId(), turn);
            if (member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS) {
                watchRevocation(group, member, turn);
            }
        }
    }
}

package io.millrace.coordinator.group.consumer;

import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.ClassicMemberMetadata;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.MemberPhase;
import io.millrace.coordinator.group.shared.ConsumerTimings;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.RebalanceCause;
import java.util.Map;

/**
 * Manages the session and rebalance timeouts of consumer group members. Stateless; mutates the groups of its worker.
 */
public final class ConsumerSessions {
    private final ConsumerTimings timings;
    private final ConsumerEnrolment enrolment;

    public ConsumerSessions(ConsumerTimings timings, ConsumerEnrolment enrolment) {
        this.timings = timings;
        this.enrolment = enrolment;
    }

    /** Restarts a member's session timeout. A classic member specifies its own timeout. */
    public void start(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        group.heard(member.memberId(), turn.nowMs());
        turn.schedule(new GroupTimer.Session(group.groupId(), member.memberId()), timeoutMs(group, member));
    }

    private int timeoutMs(ConsumerGroup group, ConsumerMember member) {
        return member.spec()
                .classic()
                .map(ClassicMemberMetadata::sessionTimeoutMs)
                .orElseGet(() -> timings.sessionTimeoutMs(group.groupId()));
    }

    /** Limits the time that a member has to revoke partitions. */
    static void watchRevocation(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        GroupTimer timer = new GroupTimer.Revocation(group.groupId(), member.memberId());
        if (member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS) {
            turn.schedule(timer, member.spec().rebalanceTimeoutMs());
        } else {
            turn.cancel(timer);
        }
    }

    /** Limits the time that a classic member has to rejoin, counted from when it was first asked to. */
    public static void awaitJoin(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        if (!group.awaited().contains(member.memberId())) {
            awaitSync(group, member, turn);
        }
    }

    /** Limits the time that a classic member has to sync after joining. */
    public static void awaitSync(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        group.awaited().add(member.memberId());
        turn.schedule(
                new GroupTimer.Rejoin(group.groupId(), member.memberId()),
                member.spec().rebalanceTimeoutMs());
    }

    public static void synced(ConsumerGroup group, ConsumerMember member, Turn<GroupEvent> turn) {
        group.awaited().remove(member.memberId());
        turn.cancel(new GroupTimer.Rejoin(group.groupId(), member.memberId()));
    }

    public void onSessionOver(ConsumerGroup group, String memberId, Turn<GroupEvent> turn) {
        group.member(memberId)
                .ifPresent(member ->
                        remove(group, memberId, "sent no heartbeat for " + timeoutMs(group, member) + " ms", turn));
    }

    /** Fences a member that has not revoked its partitions within its rebalance timeout. */
    public void onRevocationOver(ConsumerGroup group, String memberId, Turn<GroupEvent> turn) {
        group.member(memberId)
                .filter(member -> member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS)
                .ifPresent(member ->
                        remove(group, memberId, "did not revoke its partitions within the rebalance timeout", turn));
    }

    /** Fences a classic member that keeps heartbeating but does not rejoin or sync. */
    public void onRejoinOver(ConsumerGroup group, String memberId, Turn<GroupEvent> turn) {
        if (group.awaited().contains(memberId)) {
            remove(group, memberId, "did not send a JoinGroup or SyncGroup request in time", turn);
        }
    }

    private void remove(ConsumerGroup group, String memberId, String why, Turn<GroupEvent> turn) {
        enrolment.remove(group, Map.of(memberId, RebalanceCause.trouble("member " + memberId + " " + why)), turn);
    }

    /** Restarts the timeouts of all loaded members. */
    public void loaded(ConsumerGroup group, Turn<GroupEvent> turn) {
        for (ConsumerMember member : group.members()) {
            start(group, member, turn);
            if (member.progress().phase() == MemberPhase.UNREVOKED_PARTITIONS) {
                watchRevocation(group, member, turn);
            }
        }
    }
}

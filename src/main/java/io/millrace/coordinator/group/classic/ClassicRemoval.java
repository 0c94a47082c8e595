package io.millrace.coordinator.group.classic;

import io.millrace.common.Refusal;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.RebalanceCause;

/** Removes a member, for any reason, and completes its pending responses. Stateless. */
public final class ClassicRemoval {
    private final ClassicRebalance rebalance;

    public ClassicRemoval(ClassicRebalance rebalance) {
        this.rebalance = rebalance;
    }

    /** Removes a member and rebalances the group. */
    void remove(ClassicGroup group, ClassicMember member, RebalanceCause cause, Turn<GroupEvent> turn) {
        detach(group, member, turn);
        rebalance.membershipChanged(group, cause, turn);
    }

    /** Removes a member. The caller is responsible for the rebalance. */
    void detach(ClassicGroup group, ClassicMember member, Turn<GroupEvent> turn) {
        Refusal gone = GroupRefusals.stranger(group.groupId(), member.id());
        member.refuseJoin(gone.reason(), gone.message(), turn);
        member.refuseSync(gone.reason(), gone.message(), turn);
        group.members().remove(member);
        turn.cancel(new GroupTimer.Session(group.groupId(), member.id()));
    }

    /** Removes a pending member ID that was never used to join. */
    void removePending(ClassicGroup group, String memberId, Turn<GroupEvent> turn) {
        group.members().removePending(memberId);
        turn.cancel(new GroupTimer.Session(group.groupId(), memberId));
        rebalance.completeIfEverybodyJoined(group, turn);
    }
}

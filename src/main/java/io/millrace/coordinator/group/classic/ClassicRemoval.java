package io.millrace.coordinator.group.classic;

import io.millrace.common.Refusal;
import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.shared.GroupRefusals;
import io.millrace.coordinator.group.shared.GroupTimer;
import io.millrace.coordinator.group.shared.RebalanceCause;

/** How a member goes, for whatever reason: with every answer it still waits for. Stateless. */
public final class ClassicRemoval {
    private final ClassicRebalance rebalance;

    public ClassicRemoval(ClassicRebalance rebalance) {
        this.rebalance = rebalance;
    }

    /** Takes a member out and lets the others share what it had. */
    void remove(ClassicGroup group, ClassicMember member, RebalanceCause cause, Turn<GroupEvent> turn) {
        detach(group, member, turn);
        rebalance.membershipChanged(group, cause, turn);
    }

    /** Takes a member out; the caller sees to the rebalance. */
    void detach(ClassicGroup group, ClassicMember member, Turn<GroupEvent> turn) {
        Refusal gone = GroupRefusals.stranger(group.groupId(), member.id());
        member.refuseJoin(gone.reason(), gone.message(), turn);
        member.refuseSync(gone.reason(), gone.message(), turn);
        group.members().remove(member);
        turn.cancel(new GroupTimer.Session(group.groupId(), member.id()));
    }

    /** Forgets a member id that nobody has joined with. */
    void removePending(ClassicGroup group, String memberId, Turn<GroupEvent> turn) {
        group.members().removePending(memberId);
        turn.cancel(new GroupTimer.Session(group.groupId(), memberId));
        rebalance.completeIfEverybodyJoined(group, turn);
    }
}

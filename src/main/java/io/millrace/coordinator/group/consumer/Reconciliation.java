package io.millrace.coordinator.group.consumer;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.event.CurrentAssignment;
import io.millrace.coordinator.group.event.ReconciliationState;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Computes one member's next step toward its target assignment: revoke first, then acquire free partitions. A partition
 * is assigned only when no other member owns it, which keeps ownership exclusive while members converge independently.
 * Immutable.
 *
 * <pre>
 *            nothing to revoke                   all free
 *  STABLE ────────────────────────► (next epoch) ─────────► STABLE
 *    │ partitions to revoke              ▲    │ some owned by others
 *    ▼                                   │    ▼
 *  UNREVOKED ─── revocation confirmed ───┘  UNRELEASED ── others revoked ──► STABLE
 * </pre>
 *
 * @param targetEpoch the epoch of the target assignment
 * @param free tests that no other member owns a partition
 * @param subscribed tests that the member subscribes to a topic
 * @param owned the partitions that the member reports owning, or empty if not reported
 */
record Reconciliation(
        CurrentAssignment member,
        int targetEpoch,
        PartitionSet target,
        BiPredicate<TopicId, Integer> free,
        Predicate<TopicId> subscribed,
        Optional<PartitionSet> owned) {

    CurrentAssignment next() {
        return switch (member.phase()) {
            case STABLE -> member.memberEpoch() == targetEpoch ? member : step();
            case UNREVOKED_PARTITIONS -> mayOwnAnyOf(member.pendingRevocation()) ? revokeUnsubscribed() : step();
            case UNRELEASED_PARTITIONS -> step();
        };
    }

    /** A member that unsubscribes from a topic need not finish an earlier revocation before it is told to release that topic. */
    private CurrentAssignment revokeUnsubscribed() {
        PartitionSet dropped = member.assigned().minus(target).filter((topic, partition) -> !subscribed.test(topic));
        return dropped.isEmpty()
                ? member
                : member.to(
                        member.memberEpoch(),
                        member.phase(),
                        member.assigned().minus(dropped),
                        member.pendingRevocation().plus(dropped));
    }

    private CurrentAssignment step() {
        PartitionSet kept = member.assigned().intersect(target);
        PartitionSet toRevoke = member.assigned().minus(target);
        if (!toRevoke.isEmpty() && mayOwnAnyOf(toRevoke)) {
            return member.to(member.memberEpoch(), ReconciliationState.UNREVOKED_PARTITIONS, kept, toRevoke);
        }
        PartitionSet wanted = target.minus(kept);
        PartitionSet available = wanted.filter(free);
        boolean complete = available.equals(wanted);
        return member.to(
                targetEpoch,
                complete ? ReconciliationState.STABLE : ReconciliationState.UNRELEASED_PARTITIONS,
                available.isEmpty() ? kept : kept.plus(available),
                PartitionSet.EMPTY);
    }

    private boolean mayOwnAnyOf(PartitionSet partitions) {
        return owned.map(said -> !said.intersect(partitions).isEmpty()).orElse(true);
    }
}

package io.millrace.metadata.balance;

import io.millrace.common.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * What the balancer should do now. Immutable. All lists are empty if there is nothing to do.
 *
 * @param moves the moves to start, most urgent first; they can all run at once, and no partition occurs twice
 * @param cancellations the balancer's moves in flight that cannot or should not complete
 * @param waits what is not being done, and why; at most one for each cause and broker
 */
public record BalancePlan(List<Move> moves, List<Cancellation> cancellations, List<Wait> waits) {
    public static final BalancePlan EMPTY = new BalancePlan(List.of(), List.of(), List.of());

    public BalancePlan {
        moves = List.copyOf(moves);
        cancellations = List.copyOf(cancellations);
        waits = List.copyOf(waits);
    }

    /** A move whose reassignment should be canceled. The explanation names no topic. */
    public record Cancellation(Move move, String explanation) {}

    /**
     * Something that the balancer waits for or cannot do.
     *
     * @param broker the broker concerned, if there is one
     * @param example one of the partitions concerned, to be shown only to users who may see its topic
     * @param explanation what is the matter and what to do about it; it names no topic
     */
    public record Wait(Cause cause, Optional<Integer> broker, Optional<TopicPartition> example, String explanation) {}

    /** Why the balancer waits. */
    public enum Cause {
        /** A broker is down, but not yet for long enough to be replaced. */
        BROKER_DOWN,
        /** A broker's report is missing or too old. */
        STALE_REPORT,
        /** Partitions lack in-sync replicas. */
        UNDER_REPLICATED,
        /** An imbalance has not yet lasted long enough. */
        OBSERVING,
        /** More moves follow when those in flight have completed. */
        MOVES_IN_FLIGHT,
        /** An imbalance remains that no permitted move reduces. */
        NO_USEFUL_MOVE,
        /** Replicas must move, but their partitions have no leader to replicate from. */
        NO_LEADER,
        /** Replicas must move, but no broker can take them. */
        NO_TARGET;

        /** Returns whether a required move is impossible until an operator acts. */
        public boolean blocked() {
            return this == NO_LEADER || this == NO_TARGET;
        }
    }
}

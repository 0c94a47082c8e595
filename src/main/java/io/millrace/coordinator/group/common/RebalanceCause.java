package io.millrace.coordinator.group.common;

/**
 * The reason for a rebalance, as a human-readable clause. Immutable.
 *
 * @param voluntary true if a member joined, left or changed; false if one was lost or too slow
 */
public record RebalanceCause(String text, boolean voluntary) {
    public static RebalanceCause requested(String text) {
        return new RebalanceCause(text, true);
    }

    public static RebalanceCause failure(String text) {
        return new RebalanceCause(text, false);
    }
}

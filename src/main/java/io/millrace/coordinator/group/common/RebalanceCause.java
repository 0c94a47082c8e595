package io.millrace.coordinator.group.common;

/**
 * The reason for a rebalance, as a human-readable clause. Immutable.
 *
 * @param askedFor true if a member joined, left or changed; false if one was lost or too slow
 */
public record RebalanceCause(String text, boolean askedFor) {
    public static RebalanceCause wish(String text) {
        return new RebalanceCause(text, true);
    }

    public static RebalanceCause trouble(String text) {
        return new RebalanceCause(text, false);
    }
}

package io.millrace.coordinator.group.classic;

/**
 * The delay of an empty group's first rebalance, which is extended while new members keep joining. Immutable.
 *
 * @param delayMs the current delay
 * @param remainingMs the maximum further extension
 * @param newMemberAdded whether a member joined during this delay
 */
record InitialRebalanceDelay(int delayMs, int remainingMs, boolean newMemberAdded) {
    static InitialRebalanceDelay begin(int initialDelayMs, int rebalanceTimeoutMs) {
        return new InitialRebalanceDelay(initialDelayMs, Math.max(rebalanceTimeoutMs - initialDelayMs, 0), false);
    }

    InitialRebalanceDelay withNewMember() {
        return new InitialRebalanceDelay(delayMs, remainingMs, true);
    }

    /** Returns whether another delay follows this one. */
    boolean shouldExtend() {
        return newMemberAdded && remainingMs > 0;
    }

    InitialRebalanceDelay next(int initialDelayMs) {
        return new InitialRebalanceDelay(
                Math.min(initialDelayMs, remainingMs), Math.max(remainingMs - delayMs, 0), false);
    }
}

package io.millrace.coordinator.group.monitor;

/**
 * A condition that is raised when it is bad, and cleared after being good for a minimum time.
 * Otherwise it keeps its state. Owned by the monitor.
 */
final class Hysteresis {
    /** The result of one check. */
    enum Level {
        GOOD,
        /** Neither bad enough to raise nor good enough to clear. */
        BETWEEN,
        BAD
    }

    private final long clearAfterMs;
    private Level level = Level.BETWEEN;
    private long levelSinceMs;
    private boolean raised;
    private boolean cleared;

    Hysteresis(long clearAfterMs) {
        this.clearAfterMs = clearAfterMs;
    }

    /** Records one check and returns whether the condition is now raised. */
    boolean observe(Level now, long nowMs) {
        if (now != level) {
            level = now;
            levelSinceMs = nowMs;
        }
        long heldMs = nowMs - levelSinceMs;
        if (level == Level.BAD) {
            raised = true;
            cleared = false;
        } else if (level == Level.GOOD && heldMs >= clearAfterMs) {
            raised = false;
            cleared = true;
        }
        return raised;
    }

    /** Returns whether the condition has been seen to be gone. A new one is neither raised nor cleared. */
    boolean isCleared() {
        return cleared;
    }
}

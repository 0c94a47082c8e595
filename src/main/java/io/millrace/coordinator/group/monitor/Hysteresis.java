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
    private Level level = Level.GOOD;
    private long levelSinceMs;
    private boolean raised;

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
        } else if (level == Level.GOOD && heldMs >= clearAfterMs) {
            raised = false;
        }
        return raised;
    }

    boolean isRaised() {
        return raised;
    }
}

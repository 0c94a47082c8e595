package io.millrace.cluster.register;

import io.millrace.cluster.register.Step.Idle;

/**
 * The current step of a {@link RegisterOrdering}, its deadline, and the time of the next register read. Owned by that node,
 * whose components drive the transitions.
 *
 * <p>One step runs at a time. A stalled step is abandoned at its deadline, and the next one starts by reading the
 * register again, so progress never depends on a single message.
 */
final class RegisterState {
    private static final long STEP_PATIENCE_MS = 1_500;
    private static final long REFRESH_MS = 1_000;
    private static final long RETRY_MS = 100;

    private Step step = new Idle();
    private String obstacle = "the CP register has not been read yet";
    private long nowMs;
    private long stepDeadlineMs;
    /** The time of the next register read if the node is idle. */
    private long refreshAtMs;
    /** The earliest time for the next register read. */
    private long retryAtMs;

    long nowMs() {
        return nowMs;
    }

    void passTo(long now) {
        nowMs = now;
    }

    Step step() {
        return step;
    }

    void become(Step next) {
        step = next;
        stepDeadlineMs = nowMs + STEP_PATIENCE_MS;
    }

    /** Ends the current step. The next one starts with the register. */
    void rest() {
        step = new Idle();
    }

    boolean isOverdue() {
        return step.dependsOnMessages() && nowMs >= stepDeadlineMs;
    }

    /** Abandons a failed step. */
    void giveUp() {
        step.waitsFor().ifPresent(this::waitFor);
        rest();
        refresh();
    }

    /** Schedules a register read for when the current step ends. */
    void refresh() {
        refreshAtMs = nowMs;
    }

    /** Like {@link #refresh()}, at the given time unless a read is due earlier. */
    void refreshBy(long atMs) {
        refreshAtMs = Math.min(refreshAtMs, atMs);
    }

    /** Backs off briefly from the register. */
    void pause() {
        retryAtMs = nowMs + RETRY_MS;
    }

    boolean isReady() {
        return step instanceof Idle && nowMs >= retryAtMs;
    }

    boolean isRefreshDue() {
        return nowMs >= refreshAtMs;
    }

    /** Called when the register's entry has been applied locally. The node then idles for a while. */
    void settle() {
        obstacle = "";
        refreshAtMs = nowMs + REFRESH_MS;
        rest();
    }

    /** Records what the node is waiting for, as a sentence fragment. */
    void waitFor(String why) {
        obstacle = why;
    }

    /** Returns what the node is waiting for; empty if nothing. */
    String obstacle() {
        return obstacle;
    }
}

package io.millrace.coordinator;

/** An instruction to schedule or cancel a timer. Immutable. */
public sealed interface TimerChange {
    /** Returns the affected timer. */
    TimerKey key();

    /**
     * Fires the timer once, at or soon after the deadline, replacing any earlier schedule for the key. Sessions
     * reschedule on every heartbeat, so this must be cheap.
     */
    record Schedule(TimerKey key, long deadlineMs) implements TimerChange {}

    /** Cancels the timer, if it is scheduled. */
    record Cancel(TimerKey key) implements TimerChange {}
}

package io.millrace.fault;

import java.time.Duration;

/**
 * How much slower than usual the clients of the fault suite work, so that more nodes, or several suites, fit on one machine:
 * {@code scripts/fault-test --slower}. The faults are the same.
 */
public final class Pace {
    private static final int SLOWER = Integer.getInteger("millrace.fault.slower", 1);

    /** For how long clients try: nodes that share their machine may take minutes to start. */
    public static final int CLIENT_PATIENCE_MS =
            (int) Duration.ofMinutes(4).plus(added(Duration.ofSeconds(20))).toMillis();

    private Pace() {}

    /** What a usual pause comes to. */
    public static Duration of(Duration pause) {
        return pause.multipliedBy(SLOWER);
    }

    /** How many records are sent at once instead of one: a request costs far more than a record in it. */
    static int burst() {
        return (int) Math.sqrt(SLOWER);
    }

    /** The pause of a client that usually makes none: so long for each step of slowness. */
    static Duration added(Duration step) {
        return step.multipliedBy(SLOWER - 1L);
    }
}

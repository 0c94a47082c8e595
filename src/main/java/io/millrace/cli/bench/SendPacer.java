package io.millrace.cli.bench;

import io.millrace.common.Clock;
import java.util.concurrent.locks.LockSupport;

/**
 * Spaces sends evenly. It catches up after a stall, so a slow broker shows up as latency rather than as a lower rate.
 * Confined to one producer.
 */
final class SendPacer {
    private final Clock clock;
    private final double nanosPerRecord;
    private final long startNanos;
    private long sent;

    /** Creates a pacer for the given rate; 0 means unlimited. */
    SendPacer(Clock clock, double recordsPerSecond) {
        this.clock = clock;
        this.nanosPerRecord = recordsPerSecond <= 0 ? 0 : 1e9 / recordsPerSecond;
        this.startNanos = clock.nowNanos();
    }

    /** Waits until the next record is due and returns its scheduled time, from which latency is measured. */
    long awaitNextSend() {
        if (nanosPerRecord == 0) {
            return clock.nowNanos();
        }
        long turnNanos = startNanos + (long) (nanosPerRecord * sent++);
        for (long wait = turnNanos - clock.nowNanos(); wait > 0; wait = turnNanos - clock.nowNanos()) {
            LockSupport.parkNanos(wait);
        }
        return turnNanos;
    }
}

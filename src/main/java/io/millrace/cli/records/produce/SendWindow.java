package io.millrace.cli.records.produce;

import io.millrace.common.Clock;

/**
 * Limits the records that await their result to what the brokers acknowledge in a few seconds. On a slow link, a request then
 * fits its timeout, and a failure leaves few records in doubt. Records are released in the order in which they were added.
 * Not thread-safe.
 */
public final class SendWindow {
    /** The producer keeps over 150 bytes of objects for each. Each garbage collection copies them, so they must fit in the survivor space. */
    public static final int MAX_RECORDS = 20_480;

    static final long INITIAL_BYTES = 256 << 10;
    private static final long MIN_BYTES = 32 << 10;
    private static final long MAX_BYTES = 32 << 20;

    /** A quota or a traffic shaper lets a first burst through at full speed. */
    private static final int MAX_GROWTH = 8;

    private static final double TARGET_NANOS = 4e9;

    private final Clock clock;
    private long limitBytes = INITIAL_BYTES;
    private long addedBytes;
    private long releasedBytes;
    private int records;

    /** A round measures the time from adding its first byte to releasing its last, so it never overestimates the rate. */
    private long roundEndBytes;

    private long roundStartNanos;

    public SendWindow(Clock clock) {
        this.clock = clock;
    }

    public long limitBytes() {
        return limitBytes;
    }

    boolean isFull() {
        return records >= MAX_RECORDS || addedBytes - releasedBytes >= limitBytes;
    }

    public void add(long sizeBytes) {
        if (roundEndBytes == 0) {
            roundEndBytes = addedBytes + limitBytes;
            roundStartNanos = clock.nowNanos();
        }
        addedBytes += sizeBytes;
        records++;
    }

    public void release(long sizeBytes) {
        releasedBytes += sizeBytes;
        records--;
        if (roundEndBytes > 0 && releasedBytes >= roundEndBytes) {
            double factor = Math.min(MAX_GROWTH, TARGET_NANOS / Math.max(1, clock.nowNanos() - roundStartNanos));
            limitBytes = Math.clamp((long) (limitBytes * factor), MIN_BYTES, MAX_BYTES);
            roundEndBytes = 0;
        }
    }
}

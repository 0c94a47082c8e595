package io.millrace.partition.replica;

import io.millrace.common.Invariants;

/**
 * A token bucket that throttles replication. It refills at a constant rate and holds at most one second of tokens. A
 * single transfer may overdraw it, after which it stays exhausted until the debt is repaid.
 *
 * <p>Owned by one context. Times are monotonic nanoseconds from the caller's clock.
 */
public final class ReplicationTokenBucket {
    /** The rate that disables throttling. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;

    private long bytesPerSecond = UNLIMITED;
    private double bytes;
    private long lastRefillNanos;

    /** Sets the rate. The bucket starts empty when throttling is enabled. */
    public void setRate(long next, long nowNanos) {
        Invariants.check(next > 0, "rate=%d", next);
        if (next == bytesPerSecond) {
            return;
        }
        refill(nowNanos);
        bytes = bytesPerSecond == UNLIMITED ? 0 : Math.min(bytes, (double) next);
        bytesPerSecond = next;
        lastRefillNanos = nowNanos;
    }

    /** Returns whether replication must wait for more tokens. */
    public boolean isExhausted(long nowNanos) {
        if (bytesPerSecond == UNLIMITED) {
            return false;
        }
        refill(nowNanos);
        return bytes < 0;
    }

    public void consume(long byteCount, long nowNanos) {
        if (bytesPerSecond != UNLIMITED) {
            refill(nowNanos);
            bytes -= byteCount;
        }
    }

    private void refill(long nowNanos) {
        double earned = (double) bytesPerSecond * ((nowNanos - lastRefillNanos) / NANOS_PER_SECOND);
        bytes = Math.min((double) bytesPerSecond, bytes + earned);
        lastRefillNanos = nowNanos;
    }
}

package io.millrace.security.quota;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;

/**
 * Tracks the usage of one quota as the time at which the quota will have paid for all usage so far. An idle client may
 * burst by up to one window. A meter that has been idle long enough to pay off all usage is equivalent to a new one.
 *
 * <p>If several brokers share a quota, this broker has a fraction of it. A client's credit or debt is an absolute
 * amount and does not change with the fraction. The throttle time is computed against the whole quota: the fraction may
 * have grown by the time it ends, and otherwise the client is throttled again.
 *
 * <p>Thread-safe because the timestamp is atomic; a client's connections are spread over many event loops.
 */
final class QuotaMeter {
    private static final double NANOS_A_SECOND = 1e9;
    /** A century, small enough that sums do not overflow. */
    private static final double LONGEST_NANOS = 3e18;

    private final long windowNanos;
    private final AtomicLong allowedAtNanos;
    /** The total usage since the meter was created. */
    private final DoubleAdder used = new DoubleAdder();

    private volatile double taken;
    private volatile boolean strained;
    /** This broker's fraction of the quota, in (0, 1]. */
    private volatile double part;

    QuotaMeter(long windowNanos, double part, long nowNanos) {
        this.windowNanos = windowNanos;
        this.part = part;
        this.allowedAtNanos = new AtomicLong(nowNanos - windowNanos);
    }

    /**
     * Records usage.
     *
     * @param rate the whole quota, per second
     * @return the time until the client is within its quota again, or 0 if it is within it
     */
    long use(double amount, double rate, long nowNanos) {
        used.add(amount);
        long takes = (long) Math.min(LONGEST_NANOS, amount / (rate * part) * NANOS_A_SECOND);
        long allowedAt =
                allowedAtNanos.updateAndGet(before -> Math.max(before - nowNanos, -windowNanos) + nowNanos + takes);
        long wait = waitOf(allowedAt - nowNanos);
        if (wait > 0) {
            strained = true;
        }
        return wait;
    }

    /** Returns the throttle time, or 0 if the client is within its quota. */
    long exceededNanos(long nowNanos) {
        return waitOf(allowedAtNanos.get() - nowNanos);
    }

    private long waitOf(long aheadNanos) {
        return aheadNanos <= 0 ? 0 : Math.max(1, (long) (aheadNanos * part));
    }

    boolean isAsNew(long nowNanos) {
        return allowedAtNanos.get() - nowNanos <= -windowNanos;
    }

    /** Returns the total usage since the meter was created. */
    double used() {
        return used.sum();
    }

    double part() {
        return part;
    }

    /** Sets this broker's fraction of the quota. */
    void resize(double newPart, long nowNanos) {
        double factor = part / newPart;
        if (factor != 1) {
            part = newPart;
            allowedAtNanos.updateAndGet(before -> {
                double ahead = Math.max(before - nowNanos, -windowNanos) * factor;
                return nowNanos + (long) Math.min(LONGEST_NANOS, Math.max((double) -windowNanos, ahead));
            });
        }
    }

    /** Returns the usage since the last call, or a value above any quota if the client was throttled. */
    double takeUsed(long nowNanos) {
        boolean wantsMore = strained || exceededNanos(nowNanos) > 0;
        strained = false;
        double before = taken;
        taken = used.sum();
        double amount = taken - before;
        return wantsMore ? Double.POSITIVE_INFINITY : amount;
    }
}

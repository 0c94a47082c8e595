package io.millrace.common.concurrent;

/** Spreads the thresholds of many objects, so that their periodic work does not coincide. Stateless. */
public final class Jitter {
    /** 2^32 divided by the golden ratio, which spreads consecutive hash codes evenly. */
    private static final int MULTIPLIER = 0x9E3779B9;

    private Jitter() {}

    /** Returns 0.75 to 1.25 times the value, always the same for a key. */
    public static long around(long value, Object key) {
        return value + (long) (value * 0.25 * (key.hashCode() * MULTIPLIER) / Integer.MAX_VALUE);
    }
}

package io.millrace.feature.tiering.s3;

import java.util.random.RandomGenerator;

/** An exponential backoff with jitter, so that brokers that fail together do not retry together. Immutable. */
public record Backoff(long initialMs, long maxMs) {
    private static final int MAX_DOUBLINGS = 20;

    /** Returns the delay after a number of consecutive failures, which is within 50% of the nominal delay. */
    public long delayMs(int failures, RandomGenerator random) {
        long nominalMs = Math.min(maxMs, initialMs << Math.min(failures - 1, MAX_DOUBLINGS));
        return nominalMs / 2 + random.nextLong(nominalMs);
    }
}

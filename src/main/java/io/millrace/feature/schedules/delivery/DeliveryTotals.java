package io.millrace.feature.schedules.delivery;

import java.util.concurrent.atomic.LongAdder;

/** What the dispatchers of one broker share: the memory for records in flight, the rate of repeats, and the counters. */
public final class DeliveryTotals {
    private static final long MAX_BYTES_IN_FLIGHT = 8 << 20;
    private static final int MAX_READING_AHEAD = 3;

    private final LongAdder delivered = new LongAdder();
    private final LongAdder deadLettered = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /** Confined to the dispatchers' thread. */
    private long bytesInFlight;

    /** The partitions whose {@link RoundLoader} keeps records. Confined to the dispatchers' thread. */
    private int readingAhead;

    private final RepeatRateLimiter repeats;

    public DeliveryTotals(RepeatRateLimiter repeats) {
        this.repeats = repeats;
    }

    RepeatRateLimiter repeats() {
        return repeats;
    }

    /** Any thread. */
    public long delivered() {
        return delivered.sum();
    }

    /** Any thread. */
    public long deadLettered() {
        return deadLettered.sum();
    }

    /** Any thread. */
    public long failures() {
        return failures.sum();
    }

    boolean isIdle() {
        return bytesInFlight == 0;
    }

    boolean hasMemory() {
        return bytesInFlight < MAX_BYTES_IN_FLIGHT;
    }

    void addBytesInFlight(long bytes) {
        bytesInFlight += bytes;
    }

    boolean mayReadAhead() {
        return readingAhead < MAX_READING_AHEAD;
    }

    void addReadingAhead(int partitions) {
        readingAhead += partitions;
    }

    void onCommitted(DeliveryRound round) {
        delivered.add(round.delivered());
        deadLettered.add(round.deadLettered());
    }

    void onFailure() {
        failures.increment();
    }
}

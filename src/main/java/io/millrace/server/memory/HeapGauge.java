package io.millrace.server.memory;

/** What the JVM reports about its heap. */
interface HeapGauge {
    /** The live data above which the garbage collector no longer works efficiently. */
    long capacityBytes();

    /** The live data after the latest collections. It may include garbage until a full collection has run. */
    long liveBytes();

    /** Long-lived objects, garbage included: an upper bound of the live data that is always current. */
    long tenuredBytes();

    /** The total time for which garbage collection has paused the application. */
    long pausedMs();

    /** Whether an allocation has failed, or nearly so, since the last call. */
    boolean takeExhausted();

    /** Runs a full collection, so that {@link #liveBytes} is exact. */
    void collect();
}

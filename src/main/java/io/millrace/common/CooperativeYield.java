package io.millrace.common;

/**
 * Makes long-running background work yield the CPU periodically. Otherwise the OS scheduler lets it run for several
 * milliseconds at a time, which delays acknowledgements because each passes through several threads. Java thread
 * priorities have no effect on Linux. If no other thread is runnable, a yield costs one system call. Confined to the
 * worker thread.
 */
public final class CooperativeYield {
    /** Roughly 0.1 ms of copying or checksumming. */
    public static final int STEP_BYTES = 128 << 10;

    private long bytesSinceYield;

    /** Records that this many more bytes were processed, and yields if a step is complete. */
    @SuppressWarnings("ThreadPriorityCheck") // Affects only scheduling latency, not correctness.
    public void onProcessed(int bytes) {
        bytesSinceYield += bytes;
        if (bytesSinceYield >= STEP_BYTES) {
            bytesSinceYield = 0;
            Thread.yield();
        }
    }
}

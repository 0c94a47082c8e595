package io.millrace.partition.waiting;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets another thread detect whether short file operations are making progress. Thread-safe because its counters are
 * atomic.
 */
public final class FileIoTracker {
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicLong progress = new AtomicLong();

    /** An operation with at most a few fsyncs. */
    public interface IoCallable<T> {
        T run() throws IOException;
    }

    /** An operation without a result. */
    public interface IoRunnable {
        void run() throws IOException;
    }

    public void run(IoRunnable deed) throws IOException {
        get(() -> {
            deed.run();
            return true;
        });
    }

    public <T> T get(IoCallable<T> piece) throws IOException {
        inFlight.incrementAndGet();
        try {
            return piece.run();
        } finally {
            progress.incrementAndGet();
            inFlight.decrementAndGet();
        }
    }

    /**
     * Returns a progress counter. It is unchanged from the last call only if an operation is in progress and none has
     * completed since.
     */
    public long progress() {
        return inFlight.get() == 0 ? progress.incrementAndGet() : progress.get();
    }
}

package io.millrace.partition;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets another thread detect whether short file operations are making progress. Thread-safe because its counters are
 * atomic.
 */
final class FileIoTracker {
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong progress = new AtomicLong();

    /** An operation with at most a few fsyncs. */
    interface Piece<T> {
        T run() throws IOException;
    }

    /** An operation without a result. */
    interface Deed {
        void run() throws IOException;
    }

    void run(Deed deed) throws IOException {
        get(() -> {
            deed.run();
            return true;
        });
    }

    <T> T get(Piece<T> piece) throws IOException {
        underWay.incrementAndGet();
        try {
            return piece.run();
        } finally {
            progress.incrementAndGet();
            underWay.decrementAndGet();
        }
    }

    /**
     * Returns a progress counter. It is unchanged from the last call only if an operation is in progress and none has
     * completed since.
     */
    long progress() {
        return underWay.get() == 0 ? progress.incrementAndGet() : progress.get();
    }
}

package io.millrace.partition;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Tells from outside whether short pieces of work on files come to an end. Thread-safe because its counts are atomic. */
final class FileWork {
    private final AtomicInteger underWay = new AtomicInteger();
    private final AtomicLong progress = new AtomicLong();

    /** A few forces at most. */
    interface Piece<T> {
        T run() throws IOException;
    }

    /** The same without a result. */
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

    /** Is the same as when it was asked last only if a piece is under way and none has ended since. */
    long progress() {
        return underWay.get() == 0 ? progress.incrementAndGet() : progress.get();
    }
}

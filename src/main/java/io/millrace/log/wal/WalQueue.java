package io.millrace.log.wal;

import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets all partition owners share the fsyncs of one WAL. An owner submits its entries without waiting, and one thread at a time writes
 * everything that was submitted. Thread-safe. Holds at most one submission for each owner.
 *
 * <p>An owner forms its next group only after its last one is durable. If the next write started at once, those owners would always just
 * miss it, which doubles their latency. The writer therefore waits for them, for at most a fraction of the last write's duration.
 */
public final class WalQueue {
    private static final Logger LOG = LoggerFactory.getLogger(WalQueue.class);
    private static final int GATHER_DIVISOR = 3;
    private static final long MAX_GATHER_NANOS = 10_000_000;

    private final Consumer<List<WalEntry>> writer;
    private final Clock clock;
    private final Queue<Submission> submitted = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean writing = new AtomicBoolean();

    /** Learns that a write has ended. The segment of each entry that is not durable must then be fsynced. */
    public interface Listener {
        /**
         * Called on the writer's thread, which it must not block.
         *
         * @param ready to be run once the owner has submitted its next entries, or knows that it has none
         */
        void onWritten(Runnable ready);
    }

    private record Submission(List<WalEntry> entries, Listener listener) {}

    WalQueue(Consumer<List<WalEntry>> writer, Clock clock) {
        this.writer = writer;
        this.clock = clock;
    }

    /** Queues entries, and starts a writer on {@code threads} unless there is one. */
    public void submit(List<WalEntry> entries, Listener listener, Executor threads) {
        submitted.add(new Submission(entries, listener));
        maybeStartWriter(threads);
    }

    /** Writes the entries on the calling thread, which saves two thread hops. Returns false at once if another thread is writing. */
    public boolean tryWrite(List<WalEntry> entries, Executor threads) {
        if (!writing.compareAndSet(false, true)) {
            return false;
        }
        try {
            write(entries);
        } finally {
            stopWriting(threads);
        }
        return true;
    }

    private void maybeStartWriter(Executor threads) {
        if (!submitted.isEmpty() && writing.compareAndSet(false, true)) {
            threads.execute(() -> {
                try {
                    while (!submitted.isEmpty()) {
                        writeSubmitted();
                    }
                } finally {
                    stopWriting(threads);
                }
            });
        }
    }

    private void stopWriting(Executor threads) {
        writing.set(false);
        maybeStartWriter(threads); // For a submission that found the flag still set.
    }

    private void writeSubmitted() {
        List<Listener> listeners = new ArrayList<>();
        List<WalEntry> entries = new ArrayList<>();
        for (Submission next = submitted.poll(); next != null; next = submitted.poll()) {
            listeners.add(next.listener());
            entries.addAll(next.entries());
        }
        CountDownLatch ready = new CountDownLatch(listeners.size());
        long startNanos = clock.nowNanos();
        boolean shared;
        try {
            write(entries);
        } finally {
            shared = listeners.size() > 1 || !submitted.isEmpty();
            listeners.forEach(listener -> listener.onWritten(ready::countDown));
        }
        if (shared) {
            gather(ready, Math.min(MAX_GATHER_NANOS, (clock.nowNanos() - startNanos) / GATHER_DIVISOR));
        }
    }

    private void write(List<WalEntry> entries) {
        try {
            writer.accept(entries);
        } catch (RuntimeException bug) {
            LOG.error("Unexpected error in the write-ahead log. The segments will be fsynced instead", bug);
        }
    }

    private static void gather(CountDownLatch ready, long timeoutNanos) {
        try {
            if (!ready.await(timeoutNanos, TimeUnit.NANOSECONDS)) {
                LOG.trace("{} busy owners miss the next write", ready.getCount());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

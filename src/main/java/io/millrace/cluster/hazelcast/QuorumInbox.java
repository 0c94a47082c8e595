package io.millrace.cluster.hazelcast;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A bounded queue of quorum messages for the thread that writes the metadata log. Messages beyond the bound are
 * dropped, and their senders retry. Thread-safe because its count is atomic.
 */
final class QuorumInbox {
    private final int most;
    private final MetadataLogWatchdog watch;
    private final Executor journalThread;
    private final AtomicInteger waiting = new AtomicInteger();

    QuorumInbox(int most, MetadataLogWatchdog watch, Executor journalThread) {
        this.most = most;
        this.watch = watch;
        this.journalThread = journalThread;
    }

    /** Enqueues {@code work}, which handles a received message. */
    void add(Runnable work) {
        watch.heard();
        if (waiting.incrementAndGet() > most) {
            waiting.decrementAndGet();
            return;
        }
        journalThread.execute(() -> {
            waiting.decrementAndGet();
            watch.turned(); // A long backlog delays ticks even if the disk is healthy.
            work.run();
        });
    }
}

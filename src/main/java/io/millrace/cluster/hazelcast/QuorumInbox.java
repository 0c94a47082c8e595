package io.millrace.cluster.hazelcast;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A bounded queue of quorum messages for the thread that writes the metadata log. Messages beyond the bound are
 * dropped, and their senders retry. Thread-safe because its count is atomic.
 */
final class QuorumInbox {
    private final int capacity;
    private final MetadataLogWatchdog watchdog;
    private final Executor metadataLogThread;
    private final AtomicInteger waiting = new AtomicInteger();

    QuorumInbox(int capacity, MetadataLogWatchdog watchdog, Executor metadataLogThread) {
        this.capacity = capacity;
        this.watchdog = watchdog;
        this.metadataLogThread = metadataLogThread;
    }

    /** Enqueues {@code work}, which handles a received message. */
    void add(Runnable work) {
        watchdog.recordPeerMessage();
        if (waiting.incrementAndGet() > capacity) {
            waiting.decrementAndGet();
            return;
        }
        metadataLogThread.execute(() -> {
            waiting.decrementAndGet();
            watchdog.recordProgress(); // A long backlog delays ticks even if the disk is healthy.
            work.run();
        });
    }
}

package io.millrace.cluster.hazelcast;

import io.millrace.common.StallCounter;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A watchdog that detects when the metadata log thread is stalled on disk I/O without an error while other brokers make
 * progress. If this broker left, its partitions could then get another leader. If the other brokers are silent too,
 * their disks may also be stalled, and leaving would not help.
 *
 * <p>{@link #checkStalled} is confined to one context; events can be recorded from any thread.
 */
final class MetadataLogWatchdog {
    private static final int MAX_SILENT_CHECKS = 3;

    private final int maxStalledChecks;
    private final AtomicLong iterations = new AtomicLong();
    private final AtomicLong messages = new AtomicLong();
    private final StallCounter own = new StallCounter();
    private final StallCounter others = new StallCounter();

    /** @param maxStalledChecks the number of checks that may pass without progress on the metadata log thread */
    MetadataLogWatchdog(int maxStalledChecks) {
        this.maxStalledChecks = maxStalledChecks;
    }

    /** Records progress on the metadata log thread. */
    void recordProgress() {
        iterations.incrementAndGet();
    }

    /** Records a message from another broker, which sends only from its own metadata log thread. */
    void recordPeerMessage() {
        messages.incrementAndGet();
    }

    /** Returns whether this broker is stalled while others are not. Call at a fixed interval. */
    boolean checkStalled() {
        int looksWithoutMessage = others.sample(messages.get());
        return own.sample(iterations.get()) >= maxStalledChecks && looksWithoutMessage < MAX_SILENT_CHECKS;
    }
}

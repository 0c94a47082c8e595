package io.millrace.cluster.hazelcast;

import io.millrace.common.StallCounter;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A watchdog that detects when the metadata log thread is stalled on disk I/O without an error while other brokers make
 * progress. If this broker left, its partitions could then get another leader. If the other brokers are silent too,
 * their disks may also be stalled, and leaving would not help.
 *
 * <p>{@link #look} is confined to one context; events can be recorded from any thread.
 */
final class MetadataLogWatchdog {
    private static final int SILENT_LOOKS_MAX = 3;

    private final int patience;
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong messages = new AtomicLong();
    private final StallCounter own = new StallCounter();
    private final StallCounter others = new StallCounter();

    /** @param patience the number of checks that may pass without progress on the metadata log thread */
    MetadataLogWatchdog(int patience) {
        this.patience = patience;
    }

    /** Records progress on the metadata log thread. */
    void turned() {
        turns.incrementAndGet();
    }

    /** Records a message from another broker, which sends only from its own metadata log thread. */
    void heard() {
        messages.incrementAndGet();
    }

    /** Returns whether this broker is stalled while others are not. Call at a fixed interval. */
    boolean look() {
        int looksWithoutMessage = others.look(messages.get());
        return own.look(turns.get()) >= patience && looksWithoutMessage < SILENT_LOOKS_MAX;
    }
}

package io.millrace.partition.flush;

import io.millrace.common.config.TopicConfig;

/**
 * Decides when {@code flush.messages} and {@code flush.ms} require a flush, whether or not a request is waiting for
 * one. Immutable.
 */
public record FlushPolicy(long flushMessages, long flushMs) {
    public static FlushPolicy of(TopicConfig config) {
        return new FlushPolicy(config.flushMessages(), config.flushMs());
    }

    /** Whether a flush is due; never when nothing is unflushed. */
    public boolean isDue(long unflushedMessages, long msSinceLastFlush) {
        return unflushedMessages > 0 && (unflushedMessages >= flushMessages || msSinceLastFlush >= flushMs);
    }
}

package io.millrace.fault.churn;

import org.jspecify.annotations.Nullable;

/** A record that a producer was given, and what it was told about it. Thread-safe. */
final class SentRecord {
    static final long NO_OFFSET = -1;
    static final int TOMBSTONE = -1;

    /** Unique, and ascending for each writer. */
    final long id;

    final Writer writer;
    final String key;
    final int valueBytes;
    final Attempt send;
    /** The commit of its transaction, if it has one. */
    final @Nullable Attempt commit;

    volatile long offset = NO_OFFSET;

    enum Writer {
        IDEMPOTENT,
        TRANSACTIONAL,
        /** Uses acks=1 and never retries. Its records may be lost. */
        LEADER_ONLY
    }

    SentRecord(long id, Writer writer, String key, int valueBytes, Attempt send, @Nullable Attempt commit) {
        this.id = id;
        this.writer = writer;
        this.key = key;
        this.valueBytes = valueBytes;
        this.send = send;
        this.commit = commit;
    }

    void acknowledge(long atOffset, long time) {
        offset = atOffset;
        if (writer != Writer.LEADER_ONLY) {
            send.acknowledge(time);
        }
    }

    /** Returns whether a read_committed consumer must see it, unless it has been deleted. */
    boolean isPromisedAt(long time) {
        return (commit == null ? send : commit).isCertainAt(time);
    }

    @Override
    public String toString() {
        return "record %s (%s, key %s, %s bytes, offset %s)".formatted(id, writer, key, valueBytes, offset);
    }
}

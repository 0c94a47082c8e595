package io.millrace.log;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.segment.LogSegment;
import java.io.IOException;

/**
 * The components of a log, which all operate on the same files. Immutable; the components have the same owner as the
 * {@link PartitionLog}.
 */
public record LogComponents(
        LogState state,
        LogReader reader,
        AbortedTransactions aborted,
        LogLookup lookup,
        LogAppender appender,
        LogFlusher flusher,
        LogRoller roller,
        LogTruncation truncation,
        LogTrimmer trimmer,
        SegmentSwap swap) {
    static LogComponents of(LoadedLog loaded, TopicConfig config, LogEnvironment environment) {
        LogState state = new LogState(loaded, config, environment);
        LogReader reader = new LogReader(state);
        AbortedTransactions aborted = new AbortedTransactions(state);
        LogRoller roller = new LogRoller(state);
        LogTruncation truncation = new LogTruncation(state, reader, roller);
        ExpiredRecords expired = new ExpiredRecords(state);
        state.refreshFirstUnstable(reader);
        return new LogComponents(
                state,
                reader,
                aborted,
                new LogLookup(state, aborted, expired),
                new LogAppender(state, reader, roller, truncation),
                new LogFlusher(state),
                roller,
                truncation,
                new LogTrimmer(state, reader, roller, truncation, expired),
                new SegmentSwap(state));
    }

    /** Brings the files in line with the log end after a failed truncation or append. Must succeed before they change again. */
    public void prepareChange() throws IOException {
        truncation.prepareChange();
    }

    void releaseIdleResources() {
        if (!state.isClosed()) {
            state.accountForSegments();
            state.producers().evictIfNeeded();
        }
    }

    /** Writes the records that are only in memory to their segment. */
    public void writeTail() throws IOException {
        state.segments().active().records().writeTail();
    }

    /** Returns whether the producers of all logs take so much heap that {@link PartitionLog#releaseIdleResources} may evict some. */
    public boolean isProducerHeapLow() {
        return state.environment().producerMemory().isLow();
    }

    /** Releases the cache of the newest batches if they are no longer {@link PartitionLog#isHot hot}. */
    public void releaseColdTail() {
        if (!state.hotTail()
                .contains(state.logEnd().offset(), state.environment().clock().monotonicMs())) {
            state.segments().active().releaseRecentBatches();
        }
    }

    /** Persists everything that the next startup needs to skip recovery, and closes the files. */
    void close() throws IOException {
        if (state.isClosed()) {
            return;
        }
        try {
            truncation.finish();
            state.epochs().writeIfDeferred();
            FlushTicket ticket = flusher.prepare();
            ticket.fsync();
            flusher.onFlushed(ticket);
            LogSegment active = state.segments().active();
            active.records()
                    .trimAndFsync(); // Must precede the clean-shutdown marker, which implies valid file lengths.
            active.seal();
            state.takeProducerSnapshot();
        } finally {
            closeWithoutFlush();
        }
    }

    /** Closes a log whose directory is about to get another name. On success, it no longer depends on the write-ahead log. */
    public void closeForRename() throws IOException {
        try {
            for (LogSegment segment : state.segments().list()) {
                int failures = segment.records().fsyncFailures();
                segment.records().fsyncIfWritten();
                if (segment.records().fsyncFailures() != failures) {
                    throw new IOException("Failed to fsync " + segment.records().path());
                }
            }
            state.wal().revoke();
        } finally {
            close();
        }
    }

    /** Closes the files without flushing. Slices held by readers stay valid. */
    void closeWithoutFlush() throws IOException {
        state.close();

        state.producers().clearProducers();
        for (LogSegment segment : state.segments().list()) {
            segment.close();
        }
    }
}

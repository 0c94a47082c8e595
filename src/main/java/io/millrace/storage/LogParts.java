package io.millrace.storage;

import io.millrace.config.TopicConfig;
import io.millrace.storage.segment.LogSegment;
import java.io.IOException;

/** What a log is made of, all over the same files. Immutable; the parts are owned as {@link PartitionLog} is. */
public record LogParts(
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
    static LogParts of(LoadedLog loaded, TopicConfig config, LogEnvironment environment) {
        LogState state = new LogState(loaded, config, environment);
        LogReader reader = new LogReader(state);
        AbortedTransactions aborted = new AbortedTransactions(state);
        LogRoller roller = new LogRoller(state);
        LogTruncation truncation = new LogTruncation(state, reader);
        state.refreshFirstUnstable(reader);
        return new LogParts(
                state,
                reader,
                aborted,
                new LogLookup(state, aborted),
                new LogAppender(state, reader, roller, truncation),
                new LogFlusher(state),
                roller,
                truncation,
                new LogTrimmer(state, reader, roller),
                new SegmentSwap(state));
    }

    /** Leaves on the disk all that the next start needs to trust the log, and lets the files go. */
    void close() throws IOException {
        if (state.isClosed()) {
            return;
        }
        try {
            FlushTicket ticket = flusher.prepare();
            ticket.force();
            flusher.onFlushed(ticket);
            LogSegment active = state.segments().active();
            active.records().trimForGood(); // Before anybody writes down that the lengths can be trusted.
            active.seal();
            state.takeProducerSnapshot();
        } finally {
            abandon();
        }
    }

    /** Lets the files go as they are; readers that hold a slice keep it. */
    void abandon() throws IOException {
        state.close();
        flusher.space().release();
        state.producers().forgetProducers();
        for (LogSegment segment : state.segments().list()) {
            segment.close();
        }
    }
}

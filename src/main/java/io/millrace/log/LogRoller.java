package io.millrace.log;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.RollPolicy;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentIndexes;
import java.io.IOException;
import java.nio.file.Path;

/** Seals the active segment and starts a new one. Owned by the partition's context. */
public final class LogRoller {
    private final LogState state;

    LogRoller(LogState state) {
        this.state = state;
    }

    /**
     * Rolls at the log end, or at {@code firstOffset} if {@code lastOffset} is too far from the log end for a relative
     * offset. A failure before the last step leaves the old segment active, and the next roll starts over.
     */
    void roll(long firstOffset, long lastOffset) throws IOException {
        LogPosition end = state.logEnd();
        LogSegment old = state.segments().active();
        long baseOffset = lastOffset - end.offset() <= Integer.MAX_VALUE ? end.offset() : firstOffset;
        if (old.records().sizeBytes() == 0 && old.baseOffset() == baseOffset) {
            return; // Already empty, and a new segment would have the same name.
        }
        state.takeProducerSnapshot();
        state.producers().snapshots().deleteSuperseded(state.highWatermark());
        if (state.config().cleanupCompact() || state.gaps().gapsAllowed()) {
            state.fsyncBeforeGap(old);
        }
        trimToSize(old);
        old.indexes().createOffsetFile(); // A first segment may not have one yet.
        LogSegment next = create(state.environment(), state.directory(), baseOffset, state.config(), state.nowMs());
        try {
            old.seal();
        } catch (IOException failed) {
            next.delete(DestructionReason.NO_RECORDS); // Later appends to the old segment would overlap it.
            throw failed;
        }
        next.indexes().createOffsetFile();
        if (old.baseOffset() == 0) {
            state.epochs().onFirstSegmentSealed();
        }
        state.segments().append(next);
        state.advanceLogEnd(new LogPosition(end.offset(), baseOffset, 0));
    }

    /**
     * The length of a sealed file must be durable before any later record counts as flushed, so that startup never has
     * to search for its end. If the segment is already fully flushed, no later flush would fsync it.
     */
    private void trimToSize(LogSegment segment) throws IOException {
        if (state.flushedEnd().offset() == state.logEnd().offset()) {
            segment.records().trimAndFsync();
        } else {
            segment.records().trim();
        }
    }

    /** Rolls the active segment if its records have exceeded the maximum compaction lag, which makes it cleanable. */
    void rollForCompaction() throws IOException {
        if (RollPolicy.shouldRollForCompaction(state.segments().active(), state.config(), state.nowMs())) {
            rollNow();
        }
    }

    /** Rolls the active segment without a pending append. */
    void rollNow() throws IOException {
        LogPosition end = state.logEnd();
        boolean flushed = state.flushedEnd().offset() == end.offset();
        roll(end.offset(), end.offset());
        if (flushed) {
            state.advanceFlushedEnd(state.logEnd()); // No later flush would advance it.
        }
    }

    /** Creates an empty active segment and its log file. */
    public static LogSegment create(
            LogEnvironment environment, Path directory, long baseOffset, TopicConfig config, long nowMs)
            throws IOException {
        LogSegment segment = newSegment(environment, directory, baseOffset, config, nowMs);
        segment.records().create();
        return segment;
    }

    /** Returns an empty active segment whose log file is yet to be created. */
    static LogSegment newSegment(
            LogEnvironment environment, Path directory, long baseOffset, TopicConfig config, long nowMs) {
        SegmentFile records =
                new SegmentFile(environment.files(), LogFiles.of(directory, baseOffset, LogFiles.RECORDS), 0);
        SegmentIndexes indexes =
                SegmentIndexes.create(directory, baseOffset, config.segmentIndexBytes(), config.indexIntervalBytes());
        LogSegment segment = new LogSegment(baseOffset, records, indexes, config.indexIntervalBytes(), nowMs);
        segment.activate();
        return segment;
    }
}

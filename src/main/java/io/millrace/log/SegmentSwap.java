package io.millrace.log;

import io.millrace.common.file.FileReplacement;
import io.millrace.common.text.Amounts;
import io.millrace.log.file.DestructionReason;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.RecordDestruction;
import io.millrace.log.producer.LastWrites;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.SegmentIndexes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log cleaner's access to a log: selects the cleanable segments and swaps in the cleaned output.
 *
 * <p>Owned by the partition's context, except for {@link #begin}. A crash at any point leaves either the source
 * segments or the complete output: the output is fsynced before it is renamed to {@code .swap}, and startup completes
 * any pending swap.
 */
public final class SegmentSwap {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSwap.class);

    private final LogState state;
    private final AtomicLong swappedBelow = new AtomicLong();

    SegmentSwap(LogState state) {
        this.state = state;
    }

    /**
     * Returns the sealed segments that precede the segments of both {@code stable} and the flushed end, oldest first.
     */
    public List<CleanableSegment> cleanable(LogPosition stable) {
        long bound = Math.min(stable.segmentBaseOffset(), state.flushedEnd().segmentBaseOffset());
        List<LogSegment> all = state.segments().list();
        List<CleanableSegment> cleanable = new ArrayList<>();
        for (int index = 0; index + 1 < all.size() && all.get(index).baseOffset() < bound; index++) {
            cleanable.add(
                    new CleanableSegment(all.get(index), all.get(index + 1).baseOffset(), state.truncations()));
        }
        return cleanable;
    }

    /** Returns the last write of each known producer, which compaction must retain. */
    public LastWrites lastWrites() {
        return state.producers().lastWrites();
    }

    /** Returns the first offset that has not been compacted, or 0. A truncation moves it back. Any thread. */
    public long firstDirtyOffset() {
        return state.firstDirtyOffset();
    }

    /** Returns the offset below which compaction may have removed records, including a pass that is still running. Any thread. */
    public long compactedBelow() {
        return Math.max(firstDirtyOffset(), swappedBelow.get());
    }

    /** Records the value of {@link #firstDirtyOffset}, capped at the log end. */
    public void setFirstDirtyOffset(long offset) {
        state.firstDirtyOffset(offset);
    }

    /**
     * Returns the offset below which expired tombstones and transaction markers may be missing from this log. It is
     * above the log end while the log is an incomplete copy of a compacted one. Any thread.
     */
    public long tombstoneWatermark() {
        return state.gaps().tombstoneWatermark();
    }

    /** Durably takes over the {@link #tombstoneWatermark} of the log whose records are about to be appended. */
    public void inheritTombstoneWatermark(long source) throws IOException {
        state.inheritTombstoneWatermark(source);
    }

    /** Blocks until {@link #firstDirtyOffset} is checkpointed. Any thread. */
    public void checkpoint() throws IOException {
        state.environment().checkpoints().write(FileReplacement.directoryOf(state.directory()));
    }

    /** Creates an empty output segment for {@code sources}. Any thread. */
    public CleanedSegment begin(List<CleanableSegment> sources) throws IOException {
        long baseOffset = sources.get(0).baseOffset();
        Path directory = state.directory();
        SegmentFile records = new SegmentFile(
                state.environment().files(),
                LogFiles.of(directory, baseOffset, LogFiles.RECORDS + LogFiles.CLEANED),
                0);
        SegmentIndexes indexes = SegmentIndexes.createCleaned(
                directory,
                baseOffset,
                state.config().segmentIndexBytes(),
                state.config().indexIntervalBytes());
        indexes.deleteIfExists(); // Left by a failed attempt.
        RecordDestruction.delete(records.path(), new DestructionReason.WorkingCopy("compaction"));
        records.create();
        LogSegment segment =
                new LogSegment(baseOffset, records, indexes, state.config().indexIntervalBytes(), state.nowMs());
        segment.activate();
        return new CleanedSegment(sources, segment);
    }

    /**
     * Replaces the source segments with a finished output.
     *
     * @param tombstoneWatermark the offset after the last expired tombstone or marker that was left out, or 0
     * @return false if a source was deleted or the log was truncated, in which case the output is discarded
     */
    public boolean replace(CleanedSegment cleaned, long tombstoneWatermark) throws IOException {
        state.failIfClosed();
        List<LogSegment> sources =
                cleaned.sources().stream().map(CleanableSegment::segment).toList();
        List<LogSegment> current = state.segments().list();
        int at = current.indexOf(sources.get(0));
        if (at < 0
                || cleaned.sources().get(0).truncations != state.truncations()
                || at + sources.size() >= current.size()
                || !current.subList(at, at + sources.size()).equals(sources)) {
            cleaned.discard();
            return false;
        }
        Path directory = state.directory();
        LogSegment segment = cleaned.segment();
        try {
            state.wal().revoke();
            state.allowGaps();
            state.gaps().setTombstoneWatermark(Math.max(tombstoneWatermark(), tombstoneWatermark));
            state.manifest()
                    .remove(
                            segment.baseOffset(),
                            current.get(at + sources.size()).baseOffset());
            segment.rename(directory, LogFiles.SWAP);
            FileReplacement.fsync(directory);
        } catch (IOException failed) {
            // Otherwise a later startup would complete the swap, whatever has happened to the log by then.
            segment.rename(directory, LogFiles.CLEANED);
            cleaned.discard();
            throw failed;
        }
        List<LogSegment> next = new ArrayList<>(current.subList(0, at));
        next.add(segment);
        next.addAll(current.subList(at + sources.size(), current.size()));
        for (LogSegment source : sources) {
            source.renameForDeletion(
                    directory, new DestructionReason.Rewritten(segment.records().path()));
        }
        segment.rename(directory, "");
        segment.markCompactionOutput();
        swappedBelow.accumulateAndGet(current.get(at + sources.size()).baseOffset(), Math::max);
        state.segments().replaceAll(next);
        state.manifest().update();
        for (LogSegment source : sources) {
            source.close();
            scheduleDeletion(source);
        }
        for (LogSegment merged : sources.subList(1, sources.size())) {
            state.producers().snapshots().delete(merged.baseOffset()); // No segment starts at this offset any longer.
        }
        LOG.info(
                "{}: compacted {} from offset {} into {} bytes",
                state.topicPartition(),
                Amounts.count(sources.size(), "segment"),
                segment.baseOffset(),
                segment.records().sizeBytes());
        return true;
    }

    /** Readers rely on the files of a segment for as long as it is in the log, so this comes last. */
    private void scheduleDeletion(LogSegment source) {
        for (Path path : source.paths()) {
            state.environment().deletions().add(path, state.config().fileDeleteDelayMs());
        }
    }
}

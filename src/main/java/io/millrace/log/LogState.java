package io.millrace.log;

import io.millrace.common.Invariants;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.log.file.OffsetGapMarker;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.segment.HotTail;
import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.LogSegments;
import io.millrace.log.segment.SegmentFile;
import io.millrace.log.segment.TransactionIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shared state of one log: its segments, caches and offsets.
 *
 * <p>Modified only by the partition's owner; other threads read the volatile offsets. Invariant: {@code log start
 * offset <= flushed end offset <= log end offset}, and the bytes before {@code logEnd} are complete batches in
 * ascending order.
 */
public final class LogState {
    private static final Logger LOG = LoggerFactory.getLogger(LogState.class);

    /** The heap usage of a sealed segment, regardless of its size. */
    private static final long SEGMENT_HEAP_BYTES = 1_536;

    private final TopicPartition topicPartition;
    private volatile TopicId topicId;
    private final LogEnvironment environment;
    private final LogSegments segments;
    private final LeaderEpochCache epochs;
    private final ProducerStateManager producers;
    private volatile Path directory;

    /** The {@link io.millrace.log.file.DirectoryFsyncs#mark} that includes the current name of {@link #directory}. */
    private volatile long directoryMark;

    private volatile BackgroundBudget.Disk diskBudget;
    private volatile OffsetGapMarker gaps;
    private volatile TopicConfig config;
    private volatile long logStartOffset;
    private volatile LogPosition logEnd;
    private volatile LogPosition flushedEnd;
    private volatile long highWatermark;
    private volatile long firstDirtyOffset;
    private volatile Optional<LogPosition> firstUnstable = Optional.empty();
    private volatile boolean closed;

    private final CorruptionTracker corruption = new CorruptionTracker(this);
    private final SegmentManifest manifest = new SegmentManifest(this);
    private final HotTail hotTail = new HotTail();
    private final LogWalLink wal = new LogWalLink(this);

    /** The recovery point that is checkpointed or being checkpointed. Set by the checkpoint writer. */
    private volatile long recoveryPoint;

    /** The checkpointed log start offset, which applies after a crash. Set by the checkpoint writer. */
    private volatile long checkpointedLogStart;

    /** The number of truncations. A flush that was prepared before a truncation does not cover later data. */
    private volatile long truncations;

    /** Held to change {@link #truncations}, and by a flush while it rewrites bytes. */
    final Object truncationLock = new Object();

    private int accountedSegments;

    LogState(LoadedLog loaded, TopicConfig config, LogEnvironment environment) {
        this.topicPartition = loaded.topicPartition();
        this.topicId = loaded.topicId();
        this.environment = environment;
        this.segments = loaded.segments();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.directory = loaded.directory();
        this.directoryMark = environment.directoryFsyncs().mark();
        this.diskBudget = environment.background().disk(FileReplacement.directoryOf(directory));
        this.gaps = new OffsetGapMarker(directory);
        this.config = config;
        this.logStartOffset = loaded.logStartOffset();
        this.checkpointedLogStart = logStartOffset;
        this.logEnd = loaded.logEnd();
        this.flushedEnd = loaded.logEnd();
        this.recoveryPoint = flushedEnd.offset();
    }

    TopicPartition topicPartition() {
        return topicPartition;
    }

    TopicId topicId() {
        return topicId;
    }

    void topicId(TopicId topicId) {
        this.topicId = topicId;
    }

    public LogEnvironment environment() {
        return environment;
    }

    public LogSegments segments() {
        return segments;
    }

    LeaderEpochCache epochs() {
        return epochs;
    }

    ProducerStateManager producers() {
        return producers;
    }

    public Path directory() {
        return directory;
    }

    /** Updates the path after the directory was renamed. The file names are unchanged. */
    public void directory(Path directory) {
        directoryMark = environment.directoryFsyncs().mark();
        this.directory = directory;
        gaps = new OffsetGapMarker(directory);
        diskBudget = environment.background().disk(FileReplacement.directoryOf(directory));
        producers.directory(directory);
        segments.list().forEach(segment -> segment.records().movedTo(directory));
    }

    /**
     * Makes the names of these segments and of the log's directory durable. Any thread.
     *
     * @param fsynced whether the caller has just fsynced the log's directory
     */
    void fsyncNames(List<LogSegment> named, boolean fsynced) throws IOException {
        if (!fsynced && !named.stream().allMatch(LogSegment::isDirEntryDurable)) {
            FileReplacement.fsync(directory);
        }
        named.forEach(LogSegment::markDirEntryDurable);
        environment.directoryFsyncs().fsync(FileReplacement.directoryOf(directory), directoryMark);
    }

    public BackgroundBudget.Disk diskBudget() {
        return diskBudget;
    }

    public OffsetGapMarker gaps() {
        return gaps;
    }

    /** Beyond the log end, only the watermark of the next records' source applies. It is 0 for new records. */
    void inheritTombstoneWatermark(long source) throws IOException {
        long end = logEnd.offset();
        gaps.setTombstoneWatermark(source > end ? source : Math.min(gaps.tombstoneWatermark(), end));
    }

    /** Durably records that the log may have offset gaps. Must be called before the first one is created. */
    void allowGaps() throws IOException {
        if (gaps.gapsAllowed()) {
            return;
        }
        for (LogSegment segment : segments.list()) {
            if (segment != segments.active()
                    && segment.baseOffset() >= flushedEnd().segmentBaseOffset()) {
                fsyncBeforeGap(segment);
            }
        }
        gaps.allowGaps();
    }

    /** Where gaps are valid, recovery could not tell one from the lost end of a sealed segment. */
    void fsyncBeforeGap(LogSegment segment) throws IOException {
        SegmentFile records = segment.records();
        records.fsyncIfWritten();
        if (records.needsRepair() && flushedEnd().offset() < logEnd().offset()) {
            throw new IOException(
                    "Cannot seal " + records.path() + " until a flush succeeds, because an fsync of it failed");
        }
    }

    TopicConfig config() {
        return config;
    }

    void config(TopicConfig config) {
        this.config = config;
    }

    long nowMs() {
        return environment.clock().nowMs();
    }

    long logStartOffset() {
        return logStartOffset;
    }

    void advanceLogStart(long offset) {
        Invariants.check(
                offset >= logStartOffset && offset <= logEnd.offset(), "offset=%d start=%d", offset, logStartOffset);
        logStartOffset = offset;
        environment.checkpoints().markStale();
    }

    long checkpointedLogStart() {
        return checkpointedLogStart;
    }

    void checkpointedLogStart(long offset) {
        checkpointedLogStart = offset;
    }

    public LogPosition logEnd() {
        return logEnd;
    }

    /** Returns how many bytes of a segment are below the log end. Any thread. */
    int readableBytes(LogSegment segment) {
        LogPosition end = logEnd();
        return segment.baseOffset() == end.segmentBaseOffset()
                ? end.position()
                : segment.records().sizeBytes();
    }

    void advanceLogEnd(LogPosition end) {
        Invariants.check(
                end.offset() >= logEnd.offset(),
                "log end offset decreased from %d to %d",
                logEnd.offset(),
                end.offset());
        logEnd = end;
    }

    long highWatermark() {
        return Math.max(logStartOffset, Math.min(highWatermark, logEnd.offset()));
    }

    void highWatermark(long offset) {
        if (offset != highWatermark) {
            highWatermark = Math.min(offset, logEnd.offset());
            environment.checkpoints().markStale();
        }
    }

    long firstDirtyOffset() {
        return firstDirtyOffset;
    }

    void firstDirtyOffset(long offset) {
        firstDirtyOffset = Math.min(offset, logEnd.offset());
        environment.checkpoints().markStale();
    }

    LogPosition flushedEnd() {
        return flushedEnd;
    }

    /** Advances the flushed end, unless a later flush has completed first. */
    void advanceFlushedEnd(LogPosition end) {
        boolean rolled = end.segmentBaseOffset() > flushedEnd.segmentBaseOffset();
        if (end.offset() > flushedEnd.offset() || (end.offset() == flushedEnd.offset() && rolled)) {
            flushedEnd = end;
            environment.checkpoints().markStale();
            if (rolled) {
                manifest.update();
            }
        }
    }

    Optional<LogPosition> firstUnstable() {
        return firstUnstable;
    }

    /**
     * Publishes the first unstable offset with its position. If the position cannot be read, the old value stays, which
     * only delays read_committed consumers.
     */
    void refreshFirstUnstable(LogReader reader) {
        OptionalLong first = producers.firstUndecidedOffset();
        if (first.isEmpty()) {
            firstUnstable = Optional.empty();
            return;
        }
        long offset = Math.max(first.getAsLong(), logStartOffset);
        if (firstUnstable.isPresent() && firstUnstable.get().offset() == offset) {
            return;
        }
        try {
            firstUnstable = reader.locate(offset);
        } catch (IOException unreadable) {
            LOG.warn(
                    "Cannot look up the oldest open transaction of {} at offset {}",
                    topicPartition,
                    offset,
                    unreadable);
        }
    }

    /**
     * Writes a producer snapshot at the log end, without an fsync. The transaction index is fsynced and listed in the manifest first, because
     * recovery does not rebuild it below a snapshot.
     */
    void takeProducerSnapshot() throws IOException {
        fsyncTransactionIndex();
        manifest.update();
        producers.takeSnapshot();
    }

    /** Writes a snapshot if producers were evicted to disk, so that a copy of the log's files has their state. */
    public void snapshotEvictedProducers() throws IOException {
        if (producers.hasEvicted()) {
            takeProducerSnapshot();
        }
    }

    /** Fsyncs the transaction index of the active segment. */
    public void fsyncTransactionIndex() throws IOException {
        TransactionIndex transactions = segments.active().indexes().transactions();
        transactions.restore();
        transactions.fsync(environment.opener());
    }

    public SegmentManifest manifest() {
        return manifest;
    }

    LogWalLink wal() {
        return wal;
    }

    HotTail hotTail() {
        return hotTail;
    }

    CorruptionTracker corruption() {
        return corruption;
    }

    public long truncations() {
        return truncations;
    }

    /** Returns the recovery point for the next checkpoint. Called by one checkpoint writer at a time. */
    long takeRecoveryPoint() {
        long offset;
        do { // Either this thread sees that the end moved back, or moveBack sees the new recovery point.
            offset = flushedEnd.offset();
            recoveryPoint = offset;
        } while (flushedEnd.offset() < offset);
        return offset;
    }

    /**
     * Moves the log end back before bytes are removed, so that no new read starts on them.
     *
     * @return whether a checkpoint is now ahead of the log, in which case crash recovery would skip validating new data
     *     or treat it as deleted, committed or compacted
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the owner writes it.
    boolean rewindLogEnd(LogPosition end, long startOffset) {
        boolean startMovesBack = startOffset < logStartOffset;
        boolean removesCommitted = highWatermark > end.offset();
        boolean removesCompacted = firstDirtyOffset > end.offset();
        synchronized (truncationLock) {
            truncations = truncations + 1;
        }
        highWatermark = Math.min(highWatermark, end.offset());
        firstDirtyOffset = Math.min(firstDirtyOffset, end.offset());
        logEnd = end;
        if (flushedEnd.offset() >= end.offset()) {
            flushedEnd = end;
        }
        logStartOffset = startOffset;
        environment.checkpoints().markStale();
        corruption.discardFrom(end);
        return startMovesBack || removesCommitted || removesCompacted || recoveryPoint > end.offset();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        wal.close();
        accountForSegments();
    }

    /** Updates the broker's heap account with the number of sealed segments. */
    void accountForSegments() {
        int sealed = closed ? 0 : segments.count() - 1;
        if (sealed != accountedSegments) {
            environment.partitionHeap().add((sealed - accountedSegments) * SEGMENT_HEAP_BYTES);
            accountedSegments = sealed;
        }
    }

    void failIfClosed() throws IOException {
        if (closed) {
            throw new IOException(
                    "The log of " + topicPartition + " is closed: it was deleted or the broker is shutting down.");
        }
    }
}

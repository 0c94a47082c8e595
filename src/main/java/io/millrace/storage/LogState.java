package io.millrace.storage;

import io.millrace.common.Invariants;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.config.TopicConfig;
import io.millrace.storage.file.KnownGaps;
import io.millrace.storage.producer.ProducerStateManager;
import io.millrace.storage.segment.HotTail;
import io.millrace.storage.segment.LogSegments;
import io.millrace.storage.segment.TransactionIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of one log and the marks that say how much of it counts.
 *
 * <p>Changed by the partition's owner only; the volatile marks are what other threads go by. Invariant: log start offset
 * &lt;= flushed end offset &lt;= log end offset, and bytes before {@code logEnd} are whole batches in ascending order.
 */
public final class LogState {
    private static final Logger LOG = LoggerFactory.getLogger(LogState.class);

    /** The heap of a sealed segment, whatever its size. */
    private static final long SEGMENT_HEAP_BYTES = 1_536;

    private final TopicPartition topicPartition;
    private volatile TopicId topicId;
    private final LogEnvironment environment;
    private final LogSegments segments;
    private final LeaderEpochCache epochs;
    private final ProducerStateManager producers;
    private volatile Path directory;
    private volatile KnownGaps gaps;
    private volatile TopicConfig config;
    private volatile long logStartOffset;
    private volatile LogPosition logEnd;
    private volatile LogPosition flushedEnd;
    private volatile Optional<LogPosition> firstUnstable = Optional.empty();
    private volatile boolean closed;

    private final LogDamage damage = new LogDamage(this);
    private final HotTail hotTail = new HotTail();

    /** Offset in the checkpoint file, or in the one that is being written; the writer of checkpoints sets it. */
    private volatile long recoveryPoint;

    /** Log start in the checkpoint file, which a start after a crash goes by; the writer of checkpoints sets it. */
    private volatile long recordedLogStart;

    /** How often the log was cut; a flush taken before a cut says nothing about what came after. */
    private volatile long truncations;

    private int accountedSegments;

    LogState(LoadedLog loaded, TopicConfig config, LogEnvironment environment) {
        this.topicPartition = loaded.topicPartition();
        this.topicId = loaded.topicId();
        this.environment = environment;
        this.segments = loaded.segments();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.directory = loaded.directory();
        this.gaps = new KnownGaps(directory);
        this.config = config;
        this.logStartOffset = loaded.logStartOffset();
        this.recordedLogStart = logStartOffset;
        this.logEnd = loaded.logEnd();
        this.flushedEnd = loaded.logEnd();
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

    LogEnvironment environment() {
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

    /** The directory was renamed; the files in it kept their names. */
    public void directory(Path directory) {
        this.directory = directory;
        gaps = new KnownGaps(directory);
        producers.directory(directory);
        segments.list().forEach(segment -> segment.records().movedTo(directory));
    }

    KnownGaps gaps() {
        return gaps;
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
    }

    long recordedLogStart() {
        return recordedLogStart;
    }

    void recordedLogStart(long offset) {
        recordedLogStart = offset;
    }

    public LogPosition logEnd() {
        return logEnd;
    }

    void advanceLogEnd(LogPosition end) {
        Invariants.check(
                end.offset() >= logEnd.offset(), "end moves back from %d to %d", logEnd.offset(), end.offset());
        logEnd = end;
    }

    LogPosition flushedEnd() {
        return flushedEnd;
    }

    /** Raises the flushed end; a later flush may have come first. */
    void advanceFlushedEnd(LogPosition end) {
        boolean rolled = end.segmentBaseOffset() > flushedEnd.segmentBaseOffset();
        if (end.offset() > flushedEnd.offset() || (end.offset() == flushedEnd.offset() && rolled)) {
            flushedEnd = end;
        }
    }

    Optional<LogPosition> firstUnstable() {
        return firstUnstable;
    }

    /**
     * Publishes the producers' oldest open transaction with its position. Where that cannot be read, the old one stays:
     * readers of committed records then wait longer than they must.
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
     * Writes what is known of the producers up to the log end, without waiting for the disk. The aborted transactions go
     * to the disk first: a start that trusts the snapshot does not look for them again.
     */
    void takeProducerSnapshot() throws IOException {
        forceTransactions();
        producers.takeSnapshot();
    }

    /** Writes a snapshot if producers were evicted to disk, so that a copy of the log's files has their state. */
    public void snapshotEvictedProducers() throws IOException {
        if (producers.hasEvicted()) {
            takeProducerSnapshot();
        }
    }

    /** Waits until the aborted transactions of the active segment are on the disk. */
    public void forceTransactions() throws IOException {
        TransactionIndex transactions = segments.active().indexes().transactions();
        transactions.restore();
        transactions.force(environment.opener());
    }

    HotTail hotTail() {
        return hotTail;
    }

    LogDamage damage() {
        return damage;
    }

    public long truncations() {
        return truncations;
    }

    /** What the next checkpoint is to say; for its writer, of which there is one at a time. */
    long takeRecoveryPoint() {
        long offset;
        do { // Either this sees that the end moved back, or moveBack sees what the checkpoint will say.
            offset = flushedEnd.offset();
            recoveryPoint = offset;
        } while (flushedEnd.offset() < offset);
        return offset;
    }

    /**
     * Moves the end back, before bytes are removed, so that no reader starts on them.
     *
     * @return whether a checkpoint says more than there is now: a start after a crash would trust what comes there next, or take
     *     it for deleted
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // The owner alone writes it.
    boolean moveBack(LogPosition end, long startOffset) {
        boolean startMovesBack = startOffset < logStartOffset;
        truncations = truncations + 1;
        logEnd = end;
        if (flushedEnd.offset() > end.offset()) {
            flushedEnd = end;
        }
        logStartOffset = startOffset;
        damage.forgetFrom(end);
        return startMovesBack || recoveryPoint > end.offset();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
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
                    "The log of " + topicPartition + " is closed: it was deleted or the node is stopping.");
        }
    }
}

package io.millrace.log.producer;

import io.millrace.common.ActiveProducer;
import io.millrace.common.Invariants;
import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RequestProducerIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the producers of a log: their epochs, last five batches and open transactions. Rebuilt from the newest {@code
 * .snapshot} file and the batches after it.
 *
 * <p>Owned by the partition's context. A snapshot at offset n reflects all batches below n.
 */
public final class ProducerStateManager {
    private static final Logger log = LoggerFactory.getLogger(ProducerStateManager.class);
    private static final long NEVER = -1;

    private final TopicPartition partition;
    private final int producerIdExpirationMs;
    private final LongSupplier wallClockMs;
    private final ProducerChecks checks;
    private final ProducerSnapshots snapshots;
    private final ProducerMemory memory;
    private final ProducerTable producers;
    private final UndecidedTransactions undecided = new UndecidedTransactions();
    private final SkippedOffsets skipped = new SkippedOffsets();

    private RestorePoint restorePoint = RestorePoint.NONE;
    private long endOffset;
    private long lastSnapshotOffset = NEVER;

    /** Stays true if loading a snapshot failed. */
    private boolean loading;

    /** Whether the state was built from a log that starts after offset 0, as that of a new replica of a tiered topic does. */
    private boolean mayLackBatches;

    /**
     * @param producerIdExpirationMs how long an idle producer without an open transaction is remembered
     */
    public ProducerStateManager(
            TopicPartition partition,
            Path directory,
            int producerIdExpirationMs,
            ProducerMemory memory,
            LongSupplier wallClockMs) {
        this.wallClockMs = wallClockMs;
        this.partition = partition;
        this.checks = new ProducerChecks(partition);
        this.snapshots = new ProducerSnapshots(directory);
        this.memory = memory;
        this.producers = new ProducerTable(directory, memory);
        this.producerIdExpirationMs = producerIdExpirationMs;
    }

    /** The log's directory was renamed or moved. */
    public void directory(Path directory) {
        snapshots.directory(directory);
        producers.directory(directory);
    }

    /** Applies to later checks. It is not stored: every leader derives it from the metadata. */
    public void restorePoint(RestorePoint point) {
        restorePoint = point;
    }

    /** Returns whether {@link #check} detects every gap in a producer's sequence. */
    public boolean knowsSequence(long producerId) throws IOException {
        return knowsSequence(producers.find(producerId));
    }

    /** A marker does not show that a producer has written nothing in its epoch, if its batches may be before the log start. */
    private boolean knowsSequence(@Nullable ProducerState state) {
        return state != null
                && !restorePoint.voidsSequence(state)
                && !(mayLackBatches && state.lastSequence() == RecordBatch.NO_SEQUENCE);
    }

    /** Checks a batch before it is written. Changes no state, and allocates nothing if it accepts a producer that is on the heap. */
    public ProducerVerdict check(RecordBatch batch, AppendOrigin origin) throws CorruptRecordException, IOException {
        if (origin == AppendOrigin.REPLICATION || !batch.hasProducerId()) {
            return ProducerVerdict.ACCEPTED; // The leader has already validated replicated batches.
        }
        ProducerState state = producers.find(batch.producerId());
        // No batch of a later epoch can precede a marker.
        boolean isLaterEpoch =
                state != null && batch.producerEpoch() > state.producerEpoch() && !restorePoint.voidsSequence(state);
        ProducerVerdict verdict =
                checks.validate(batch, state, isLaterEpoch || knowsSequence(state), origin, restorePoint);
        boolean begins =
                origin.isFromProducer() && batch.isTransactional() && (state == null || !state.inTransaction());
        if (verdict instanceof ProducerVerdict.Accepted && begins && !memory.admitsTransaction()) {
            return new ProducerVerdict.Rejected(new OperationError(
                    OperationError.Reason.THROTTLED, memory.reject("open another transaction on " + partition)));
        }
        return verdict;
    }

    /**
     * Applies a written batch, with its final offsets and timestamp. Each batch is applied once, in offset order.
     *
     * @return the transaction that the batch ended, or empty if it is not a marker
     */
    public Optional<CompletedTransaction> append(RecordBatch batch) throws CorruptRecordException, IOException {
        Optional<CompletedTransaction> completed = Optional.empty();
        if (batch.hasProducerId()) {
            Optional<ControlRecord> marker = batch.isControl() ? ControlRecord.in(batch) : Optional.empty();
            if (marker.isPresent()) {
                completed = endTransaction(batch, marker.get());
            } else if (!batch.isControl()) {
                appendRecords(batch);
            } else {
                skipped.onMarker(batch, false, 0); // Compaction has emptied it.
            }
        }
        endOffset = batch.nextOffset();
        return completed;
    }

    private void appendRecords(RecordBatch batch) throws IOException {
        ProducerState state = producers.findOrAdd(batch.producerId());
        int bytesBefore = state.heapBytes();
        // A request must be remembered for the same time, whatever timestamps its records have.
        long activeAtMs =
                RequestProducerIds.contains(batch.producerId()) ? wallClockMs.getAsLong() : batch.maxTimestampMs();
        state.addBatch(
                batch.producerEpoch(), batch.lastSequence(), batch.lastOffset(), batch.lastOffsetDelta(), activeAtMs);
        producers.addBytes((long) state.heapBytes() - bytesBefore);
        if (batch.isTransactional() && !state.inTransaction()) {
            state.beginTransaction(batch.baseOffset());
            trackOpenTransaction(state);
        }
        if (batch.isTransactional()) {
            skipped.onRecords(batch);
        }
    }

    private Optional<CompletedTransaction> endTransaction(RecordBatch batch, ControlRecord marker) throws IOException {
        ProducerState state = producers.findOrAdd(batch.producerId());
        Optional<CompletedTransaction> completed = Optional.empty();
        if (state.inTransaction()) {
            completed = Optional.of(new CompletedTransaction(
                    state.producerId(),
                    state.transactionFirstOffset(),
                    batch.baseOffset(),
                    marker.type() == ControlRecord.Type.ABORT));
            completed.ifPresent(undecided::end);
            producers.openTransactions(undecided.openCount());
        }
        skipped.onMarker(
                batch,
                marker.type() == ControlRecord.Type.ABORT,
                completed.map(CompletedTransaction::firstOffset).orElse(0L));
        state.endTransaction(batch.producerEpoch(), marker.coordinatorEpoch(), batch.maxTimestampMs());
        return completed;
    }

    /** Last stable offset right after {@code completed}, for its entry in the transaction index. */
    public long lastStableOffset(CompletedTransaction completed) {
        return undecided.lastStableOffsetAfter(completed.lastOffset());
    }

    /** Returns the first offset of the oldest transaction that is open or whose marker is not yet committed. */
    public OptionalLong firstUndecidedOffset() {
        return undecided.firstOffset();
    }

    /**
     * Marks everything below {@code highWatermark} as committed.
     *
     * @return whether {@link #firstUndecidedOffset} may have changed
     */
    public boolean onHighWatermark(long highWatermark) {
        return undecided.onHighWatermark(highWatermark);
    }

    /** Returns whether this producer and epoch have an open transaction in this log. */
    public boolean inTransaction(long producerId, short producerEpoch) {
        ProducerState state = producers.findOnHeap(producerId);
        return state != null && state.inTransaction() && state.producerEpoch() == producerEpoch;
    }

    /** Returns the state of a producer, if there is any. */
    public Optional<ActiveProducer> findProducer(long producerId) throws IOException {
        return Optional.ofNullable(producers.find(producerId))
                .filter(this::isCurrent)
                .map(ProducerState::describe);
    }

    private boolean isCurrent(ProducerState state) {
        return state.inTransaction() || !restorePoint.voidsSequence(state);
    }

    /**
     * The known producers, in no order; a copy. It includes all open transactions, but of the evicted producers only as many as fit
     * this log's share of the heap.
     */
    public List<ActiveProducer> activeProducers() {
        List<ProducerState> states;
        try {
            states = producers.sample();
        } catch (IOException failed) {
            log.warn("{}: cannot list the producers that were evicted to disk: {}", partition, failed.toString());
            states = producers.onHeap();
        }
        return states.stream()
                .filter(this::isCurrent)
                .filter(state -> state.inTransaction() || !RequestProducerIds.contains(state.producerId()))
                .map(ProducerState::describe)
                .toList();
    }

    /** Returns an upper bound on the known producer IDs that were allocated, or -1 if there are none. */
    public long highestProducerId() {
        return producers.highestAllocatedId();
    }

    /** Moves idle producers to disk if the broker needs the heap. */
    public void evictIfNeeded() {
        producers.evictIfNeeded();
    }

    public boolean hasEvicted() {
        return producers.hasSpilled();
    }

    /** Whether state could not be read back from disk. {@link #truncateAndReload} and a replay of the log restore it. */
    public boolean needsReload() {
        return loading || producers.isSpillLost();
    }

    /** Returns the offset (exclusive) up to which batches have been applied. */
    public long endOffset() {
        return endOffset;
    }

    /** Raises {@link #endOffset} past batches without a producer. */
    public void endOffset(long endOffsetExclusive) {
        Invariants.check(endOffsetExclusive >= endOffset, "end %d is below %d", endOffsetExclusive, endOffset);
        endOffset = endOffsetExclusive;
    }

    /** Returns the last write of each producer. */
    public LastWrites lastWrites() {
        return producers.lastWrites();
    }

    /** Expires idle producers, except those with an open transaction. */
    public void expire(long nowMs) {
        producers.expireUpTo(nowMs - producerIdExpirationMs);
    }

    /**
     * Drops snapshots outside {@code logStartOffset} to {@code logEndOffset} and, unless the state
     * already ends there, loads the newest valid one; the caller then appends the batches from {@link #endOffset} on.
     */
    public void truncateAndReload(long logStartOffset, long logEndOffset, long nowMs) throws IOException {
        if (logEndOffset == endOffset && lastSnapshotOffset != NEVER && !needsReload()) {
            snapshots.deleteOutside(logStartOffset - 1, logEndOffset);
            onLogStart(logStartOffset);
            return;
        }
        if (!snapshots.hasWithin(logStartOffset, logEndOffset)) {
            if (lastSnapshotOffset == NEVER && snapshots.newest().orElse(NEVER) > logEndOffset) {
                loadNewestSnapshot(logStartOffset, nowMs); // A crash has interrupted a truncation, or lost the tail.
            }
            saveRequests(logStartOffset, logStartOffset, ByteBuffer.allocate(0));
        }
        snapshots.deleteOutside(logStartOffset - 1, logEndOffset);
        clearProducers();
        loading = true;
        loadNewestSnapshot(logStartOffset, nowMs);
        if (!skipped.isLoaded()) {
            boolean hadTransactions = producers.onHeap().stream()
                    .anyMatch(state -> state.inTransaction() || state.coordinatorEpoch() >= 0);
            skipped.load(snapshots.directory(), hadTransactions ? endOffset : logStartOffset, hadTransactions);
        }
        skipped.truncateFrom(endOffset);
        loading = false;
    }

    /**
     * Copies the state of another manager of the same log, which is more complete than the files. If the other has
     * evicted producers, this one must have loaded a current snapshot of them.
     */
    public void copyFrom(ProducerStateManager other) {
        Invariants.check(endOffset == other.endOffset, "end=%d other=%d", endOffset, other.endOffset);
        if (!other.hasEvicted()) {
            producers.clear();
        }
        undecided.clear();
        undecided.addAll(other.undecided);
        producers.openTransactions(undecided.openCount());
        producers.putAll(other.producers);
        restorePoint = other.restorePoint;
        mayLackBatches = other.mayLackBatches;
    }

    /** Clears all producers, releasing their heap and deleting the spill files. Snapshots are kept. */
    public void clearProducers() {
        producers.clear();
        undecided.clear();
    }

    /**
     * Drops open transactions whose records are all below the log start offset. Those records are unreadable, so no
     * consumer needs to wait for the outcome. If such a transaction continues, it restarts at its next record.
     */
    private void dropDeletedTransactions(long logStartOffset) {
        for (long producerId : undecided.openBefore(logStartOffset)) {
            ProducerState state = producers.findOnHeap(producerId);
            if (state != null && state.lastOffset() < logStartOffset) {
                undecided.remove(state.transactionFirstOffset());
                state.clearTransaction();
                producers.openTransactions(undecided.openCount());
            }
        }
    }

    private void loadNewestSnapshot(long logStartOffset, long nowMs) throws IOException {
        endOffset = logStartOffset;
        lastSnapshotOffset = logStartOffset;
        mayLackBatches = logStartOffset > 0;
        for (OptionalLong newest = snapshots.newest(); newest.isPresent(); newest = snapshots.newest()) {
            long offset = newest.getAsLong();
            try {
                producers.load(snapshots.file(offset), nowMs - producerIdExpirationMs, this::trackOpenTransaction);
                dropDeletedTransactions(logStartOffset);
                endOffset = offset;
                lastSnapshotOffset = offset;
                return;
            } catch (ProducerSnapshot.CorruptSnapshotException damaged) {
                clearProducers();
                log.info(
                        "{}: rebuilding the producer state from an older snapshot and the log, with no data loss: {}",
                        partition,
                        damaged.getMessage());
                snapshots.delete(offset);
            }
        }
    }

    private void trackOpenTransaction(ProducerState state) {
        undecided.begin(state.transactionFirstOffset(), state.producerId());
        producers.openTransactions(undecided.openCount());
    }

    /**
     * Saves the requests that {@link #truncateFullyAndStartAt} keeps, before any file of the log changes. The snapshot is beyond the log
     * end, so recovery takes only the requests below the log start from it until the log continues there. If the truncation does not
     * follow, the state {@linkplain #needsReload needs a reload}.
     */
    public void prepareFullTruncation(long offset, long committedOffset, ByteBuffer received) {
        loading = true;
        saveRequests(Math.max(offset, endOffset + 1), Math.min(offset, committedOffset), received);
    }

    /**
     * Clears all state and snapshots, except for the idempotent requests below {@code offset}, where the log continues.
     *
     * @param committedOffset the requests from here on are not known to be committed, and are cleared too
     * @param received the {@link DeletedRequests#entries} from there on
     */
    public void truncateFullyAndStartAt(long offset, long committedOffset, ByteBuffer received) throws IOException {
        boolean isSaved = (offset > endOffset && snapshots.hasWithin(offset, offset))
                || saveRequests(offset, Math.min(offset, committedOffset), received);
        snapshots.deleteOutside(isSaved ? offset - 1 : offset, offset);
        clearProducers();
        skipped.skipUnseen(endOffset, offset);
        loadNewestSnapshot(offset, wallClockMs.getAsLong());
        loading = false;
    }

    /** A request is retried with its key alone, so nothing but its state shows that a deleted batch was stored. */
    private boolean saveRequests(long offset, long belowOffset, ByteBuffer received) {
        try {
            return snapshots.writeRequests(offset, producers, belowOffset, received);
        } catch (IOException failed) { // A truncation must work on a full disk.
            log.warn("{}: cannot keep the idempotency keys of deleted records: {}", partition, failed.toString());
            return false;
        }
    }

    /**
     * Handles an advance of the log start offset. Producer state is kept, except for fully deleted transactions, and no
     * new snapshot is taken below that offset.
     */
    public void onLogStart(long logStartOffset) throws IOException {
        dropDeletedTransactions(logStartOffset);
        skipped.onLogStart(logStartOffset);
        endOffset = Math.max(endOffset, logStartOffset);
        lastSnapshotOffset = snapshots.newest().orElse(logStartOffset);
    }

    /** Returns whether recovery would need batches below this offset to rebuild the state. */
    public boolean dependsOnBatchesBelow(long offset) throws IOException {
        return !producers.isEmpty() && snapshots.newest().orElse(NEVER) < offset;
    }

    /** Makes the newest snapshot durable if it may have requests, whose keys outlast their batches. */
    public void fsyncRequests() throws IOException {
        if (hasEvicted()
                || producers.onHeap().stream().anyMatch(state -> RequestProducerIds.contains(state.producerId()))) {
            snapshots.fsyncNewest();
        }
    }

    /** Writes a snapshot at {@link #endOffset} unless there is one. */
    public void takeSnapshot() throws IOException {
        if (!loading && (endOffset > lastSnapshotOffset || dependsOnBatchesBelow(endOffset))) {
            skipped.save(snapshots.directory(), endOffset);
            snapshots.write(endOffset, producers);
            lastSnapshotOffset = endOffset;
        }
    }

    public ProducerSnapshots snapshots() {
        return snapshots;
    }

    /** Any thread. */
    public SkippedOffsets skipped() {
        return skipped;
    }
}

package io.millrace.feature.schedules.index;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.file.Pages;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.InstructionParser;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.compaction.LiveRecords;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Follows the committed part of a partition's log, and tracks which of its records are pending. Every replica has one.
 * A transaction is applied at its commit marker, so an open one delays no other records.
 *
 * <p>Invariant: whether a record is pending depends only on records with higher offsets. A log therefore yields the same
 * state after any prefix of it has lost records that are not {@linkplain #isLive live}. A due time that a record has inherited is the
 * exception, so its source stays live until the leader has stored it ({@link #inheritedDueTimes}).
 *
 * <p>Confined to one thread, except for the methods marked <em>any thread</em>. The lock is for the log cleaner.
 */
public final class ScheduleIndex implements LiveRecords {
    /** An append time that is further ahead of the clock comes from a clock that was wrong. */
    private static final long MAX_CLOCK_SKEW_MS = 10_000;

    private final ScheduleLog log;
    private final LongSupplier wallClockMs;
    private final PendingRecords pending;
    private final ReentrantLock lock = new ReentrantLock();
    private final OpenTransactions openTransactions;

    private final EarlyCancellations early;
    private long position;

    /** The local cleaner stays below the index, so a higher watermark beyond it means that the log was copied again. */
    private long watermarkAtStart;

    /** The latest append time from which a due time follows. */
    private long latestAppendDueMs;

    private int lastEpoch = RecordBatch.NO_LEADER_EPOCH;
    private volatile long decidedOffset;
    private volatile long firstNeededOffset;

    public ScheduleIndex(ScheduleLog log, Pages pages, LongSupplier wallClockMs) {
        this.log = log;
        this.wallClockMs = wallClockMs;
        this.pending = new PendingRecords(pages);
        this.openTransactions = new OpenTransactions(pages);
        this.early = new EarlyCancellations(pages);
    }

    public PendingRecords pending() {
        return pending;
    }

    /** Returns the records that a cancellation would end: a pending one, and those that open transactions would add. */
    public Outcome<List<DueRecord>> canceledBy(Instruction.Cancel cancel) {
        List<DueRecord> found = new ArrayList<>();
        pendingOf(cancel).ifPresent(found::add);
        try {
            UncommittedRecords.Matches matches = new UncommittedRecords(log, openTransactions).find(cancel, position);
            matches.records().stream()
                    .filter(match -> !isCanceledEarly(match.due().offset(), match.id()))
                    .forEach(match -> found.add(match.due()));
            return matches.complete() || !found.isEmpty()
                    ? Outcome.done(found)
                    : Outcome.refused(
                            Reason.THROTTLED,
                            "The record is not pending, and the open transactions are too large to search."
                                    + " Retry after they end, or cancel the record by its offset.");
        } catch (IOException | CorruptRecordException unreadable) {
            return Outcome.refused(
                    Reason.STORAGE_ERROR, "Failed to read an open transaction: " + unreadable.getMessage());
        }
    }

    private Optional<DueRecord> pendingOf(Instruction.Cancel cancel) {
        return cancel instanceof Instruction.CancelId named
                ? pending.withId(named.id())
                : pending.at(((Instruction.CancelOffset) cancel).offset());
    }

    private boolean isCanceledEarly(long offset, Optional<String> id) {
        return !early.isEmpty()
                && (early.isCanceled(offset)
                        || (id.isPresent() && offset < early.canceledBefore(pending.hash(id.get()))));
    }

    /** Returns whether {@link #inheritedDueTimes} has any. */
    public boolean hasInheritedDueTimes() {
        return !pending.redeclarations().isEmpty();
    }

    /** Returns some of the due times that no progress record has yet, although they do not follow from their own records. */
    public List<Progress.Entry> inheritedDueTimes(int limit) {
        return LongStream.of(pending.redeclarations().lastSuccessors(limit))
                .mapToObj(offset -> new Progress.Entry(
                        offset, OptionalLong.of(pending.at(offset).orElseThrow().dueMs())))
                .toList();
    }

    /** Returns the offset of the next batch to read. */
    public long position() {
        return position;
    }

    /** Returns whether the batch at an offset has been read, and its transaction, if it has one, has ended. */
    public boolean hasApplied(long producerId, long offset) {
        return offset < position && !openTransactions.contains(producerId);
    }

    /** Returns whether another producer's transaction has written a progress record, and has not ended. */
    public boolean hasUndecidedProgress(long ownProducerId) {
        return openTransactions.hasDeliveryOfOtherThan(ownProducerId);
    }

    /** Returns the offset below which retention may delete the log. Any thread. */
    public long firstNeededOffset() {
        return firstNeededOffset;
    }

    /** Any thread. */
    @Override
    public long endOffset() {
        return decidedOffset;
    }

    /** A record is live if it is pending, or if the due time of a pending record comes, or may be corrected, from it. Any thread. */
    @Override
    public boolean isLive(RecordReader record) throws CorruptRecordException {
        Optional<Progress> progress = Progress.read(record, record.headers());
        lock.lock();
        try {
            return record.offset() >= decidedOffset
                    || pending.at(record.offset()).isPresent()
                    || pending.redeclarations().hasSuccessor(record.offset())
                    || (progress.isPresent()
                            && (isInFuture(record.timestampMs())
                                    || progress.get().entries().stream().anyMatch(this::isCurrent)));
        } finally {
            lock.unlock();
        }
    }

    private boolean isCurrent(Progress.Entry entry) {
        return entry.nextDueMs().isPresent()
                && pending.atOrInheritedFrom(entry.offset())
                        .filter(due -> due.dueMs() == entry.nextDueMs().getAsLong())
                        .isPresent();
    }

    /** Returns whether the log no longer continues what has been read. The caller must then {@link #clear} the index. */
    public boolean isStale() {
        long startOffset = log.startOffset();
        return position > 0
                && (firstNeededOffset < startOffset
                        || wasCopiedAgain()
                        || (position > startOffset && log.wasTruncated(position - 1, lastEpoch)));
    }

    private boolean wasCopiedAgain() {
        return log.tombstoneWatermark() > Math.max(position, watermarkAtStart);
    }

    /** Returns whether due times came from a clock that has since been set back. The caller must then {@link #clear} the index. */
    public boolean isAheadOfClock() {
        return pending.count() > 0 && isInFuture(latestAppendDueMs);
    }

    /**
     * Applies about {@code maxBytes} of the log. After an exception, the caller must {@link #clear} the index.
     *
     * @return whether committed batches remain
     */
    public boolean advance(int maxBytes) throws IOException, CorruptRecordException {
        long highWatermark = log.highWatermark();
        if (position == 0) {
            watermarkAtStart = log.tombstoneWatermark();
            position = log.startOffset();
        }
        ByteBuffer batches = position < highWatermark ? log.read(position, maxBytes) : ByteBuffer.allocate(0);
        if (position > log.startOffset() && (wasCopiedAgain() || log.wasTruncated(position - 1, lastEpoch))) {
            throw new IOException("the log was truncated before offset " + position);
        }
        lock.lock();
        try {
            applyAll(batches, maxBytes);
            long firstOpenOffset = openTransactions.firstOffset().orElse(position);
            early.dropBefore(firstOpenOffset);
            // A cleaner that kept a predecessor but removed its successor would bring it back.
            Redeclarations redeclarations = pending.redeclarations();
            decidedOffset = Math.min(firstOpenOffset, redeclarations.firstSuccessor());
            firstNeededOffset =
                    Math.min(Math.min(decidedOffset, pending.firstOffset()), redeclarations.firstPredecessor());
        } finally {
            lock.unlock();
        }
        return position < log.highWatermark();
    }

    private void applyAll(ByteBuffer batches, int maxBytes) throws IOException, CorruptRecordException {
        LogCursor cursor = LogCursor.over(batches, position);
        long budgetBytes = maxBytes;
        while (cursor.nextBatch()) {
            RecordBatch batch = cursor.batch();
            if (batch.isControl()) {
                budgetBytes = endTransaction(batch, budgetBytes);
                if (openTransactions.contains(batch.producerId())) {
                    return; // The next call continues at this marker.
                }
            } else if (!batch.isTransactional()) {
                apply(batch, position);
            } else if (batch.recordCount() > 0) {
                openTransactions.add(batch.producerId(), Math.max(position, batch.baseOffset()), isProgress(batch));
            }
            position = batch.nextOffset();
            lastEpoch = batch.leaderEpoch();
        }
    }

    /** Applies or drops the batches of a marker's transaction until the budget is spent, and returns the rest of it. */
    private long endTransaction(RecordBatch marker, long budgetBytes) throws IOException, CorruptRecordException {
        boolean commits = isCommit(marker);
        long leftBytes = budgetBytes;
        while (leftBytes > 0) {
            OptionalLong offset = openTransactions.removeFirst(marker.producerId());
            if (offset.isEmpty()) {
                break;
            }
            if (commits) {
                RecordBatch committed = new RecordBatch().wrap(log.read(offset.getAsLong(), 1), 0);
                apply(committed, offset.getAsLong());
                leftBytes -= committed.sizeBytes();
            } else {
                leftBytes -= RecordBatch.HEADER_BYTES;
            }
        }
        return leftBytes;
    }

    /** Clients number their batches, so theirs need not be opened. */
    private static boolean isProgress(RecordBatch batch) throws CorruptRecordException {
        if (batch.baseSequence() != RecordBatch.NO_SEQUENCE) {
            return false;
        }
        try (RecordReader record = RecordReader.open(batch)) {
            return record.next() && Progress.read(record, record.headers()).isPresent();
        }
    }

    private static boolean isCommit(RecordBatch marker) throws CorruptRecordException {
        try (RecordReader reader = RecordReader.open(marker)) {
            return reader.next()
                    && ControlRecord.parse(reader.key(), reader.value())
                            .filter(end -> end.type() == ControlRecord.Type.COMMIT)
                            .isPresent();
        }
    }

    /** Applies the records from an offset on, because the log can start inside a batch. */
    private void apply(RecordBatch batch, long fromOffset) throws IOException, CorruptRecordException {
        long openOffset = openTransactions.firstClientOffsetExcept(batch.producerId());
        InstructionParser parser = new InstructionParser();
        try (RecordReader record = RecordReader.open(batch)) {
            while (record.next()) {
                if (record.offset() >= fromOffset) {
                    List<RecordHeader> headers = parser.headersOf(record);
                    Optional<Progress> progress = Progress.read(record, headers);
                    if (progress.isPresent()) {
                        apply(progress.get(), record.timestampMs(), openOffset);
                    } else {
                        apply(record, headers, parser, openOffset);
                    }
                }
            }
        }
    }

    private void apply(Progress progress, long appendTimeMs, long openOffset)
            throws IOException, CorruptRecordException {
        for (Progress.Entry entry : progress.entries()) {
            if (entry.nextDueMs().isPresent()) {
                DueRecord next = new DueRecord(
                        entry.nextDueMs().getAsLong(), pending.redeclarations().latest(entry.offset()));
                boolean keep = trust(appendTimeMs) || pending.at(next.offset()).isEmpty();
                pending.reschedule(entry.offset(), keep ? next.dueMs() : correctedDueMs(next));
            } else {
                remove(entry.offset(), openOffset);
            }
        }
    }

    /** Records from {@code openOffset} on may belong to another transaction that is still open. */
    private void apply(RecordReader record, List<RecordHeader> headers, InstructionParser parser, long openOffset)
            throws IOException {
        Outcome<Instruction> parsed = parser.parse(record, headers, record.timestampMs());
        long offset = record.offset();
        Optional<String> id = Optional.empty();
        if (!(parsed instanceof Outcome.Done<Instruction> done)) {
            add(offset, record.timestampMs(), id, OptionalLong.empty()); // Delivery writes it to the DLQ.
        } else {
            switch (done.value()) {
                case Instruction.Deliver deliver -> {
                    id = deliver.id();
                    OptionalLong declaration = deliver.repetition().isPresent()
                            ? OptionalLong.of(pending.hashDeclaration(record, headers))
                            : OptionalLong.empty();
                    add(offset, dueMs(record, headers, deliver), id, declaration);
                }
                case Instruction.CancelId cancel -> {
                    id = Optional.of(cancel.id());
                    pendingOf(cancel)
                            .filter(due -> due.offset() < offset)
                            .ifPresent(due -> pending.remove(due.offset()));
                }
                case Instruction.CancelOffset cancel -> {
                    if (cancel.offset() < offset) {
                        remove(cancel.offset(), openOffset);
                    }
                }
            }
        }
        if (id.isPresent() && openOffset < offset) {
            early.cancelBefore(pending.hash(id.get()), offset);
        }
    }

    /** Neither a repeating record nor one that was already due when it was appended waits for an append time in the future. */
    private long dueMs(RecordReader record, List<RecordHeader> headers, Instruction.Deliver deliver) {
        boolean followsClock =
                deliver.dueMs() == record.timestampMs() || deliver.repetition().isPresent();
        if (!followsClock || trust(record.timestampMs())) {
            return deliver.dueMs();
        }
        return ScheduleHeaders.parse(headers, record.value() != null, wallClockMs.getAsLong())
                .fold(now -> ((Instruction.Deliver) now).dueMs(), noLaterTime -> deliver.dueMs());
    }

    private long correctedDueMs(DueRecord due) throws IOException, CorruptRecordException {
        return new RecordLoader(log).take(List.of(due)).get(0).correctedDueMs(wallClockMs.getAsLong());
    }

    /** Returns whether an append time agrees with the clock, and if so remembers it for {@link #isAheadOfClock}. */
    private boolean trust(long appendTimeMs) {
        if (isInFuture(appendTimeMs)) {
            return false;
        }
        latestAppendDueMs = Math.max(latestAppendDueMs, appendTimeMs);
        return true;
    }

    private boolean isInFuture(long appendTimeMs) {
        return appendTimeMs - MAX_CLOCK_SKEW_MS > wallClockMs.getAsLong();
    }

    /** A record that was canceled before its commit still replaces an earlier one. */
    private void add(long offset, long dueMs, Optional<String> id, OptionalLong declaration) throws IOException {
        pending.add(offset, dueMs, id, declaration);
        if (isCanceledEarly(offset, id)) {
            pending.remove(offset);
        }
    }

    private void remove(long offset, long openOffset) throws IOException {
        if (offset >= openOffset && pending.at(offset).isEmpty()) {
            early.cancel(offset);
        }
        pending.remove(offset);
    }

    /** Forgets everything and releases all pages. The next {@link #advance} starts at the log start offset. */
    public void clear() {
        lock.lock();
        try {
            decidedOffset = 0;
            firstNeededOffset = 0;
            position = 0;
            latestAppendDueMs = 0;
            openTransactions.clear();
            early.clear();
            pending.clear();
        } finally {
            lock.unlock();
        }
    }
}

package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.KeyOrderingStats.BlockingKey;
import io.millrace.feature.queues.coordinator.KeyScan.KeyedOffset;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.function.LongToIntFunction;

/**
 * Selects the records that a share partition with {@code share.ordering=key} delivers: those for which every earlier
 * record with the same key is completed and persisted. Owned by its {@link SharePartition}.
 *
 * <p>Invariant: the index holds every uncompleted record below {@code scannedOffset}. These records are the look-ahead.
 * Keys are not persisted: a new leader reads them from the log again.
 */
public final class KeyOrdering {
    /** The size of a record whose bytes the caller of {@link #acquire} does not have. */
    public static final int NOT_LOADED = -1;

    /** A consumer blocks the keys of all its records until it acknowledges them, so it gets only this many at a time. */
    private static final int MAX_RECORDS_PER_FETCH = 100;

    private static final int MAX_REPORTED_KEYS = 10;

    private final SharePartition partition;
    private final ShareRecords records;
    private KeyIndex index = new KeyIndex();
    private long scannedOffset;
    /** Nothing is delivered before this state write is persisted, because it may complete records of unknown keys. */
    private long awaitedWrite;

    /**
     * A member's request for records.
     *
     * @param maxBytes a limit that the first record may exceed
     * @param consumers the number of members that share the partition's records
     */
    public record Request(String memberId, int maxRecords, int maxBytes, int consumers) {}

    KeyOrdering(SharePartition partition, ShareRecords records) {
        this.partition = partition;
        this.records = records;
        reset();
    }

    /** Discards the look-ahead, so that it is read again from the start offset. */
    void reset() {
        index = new KeyIndex();
        scannedOffset = records.startOffset();
        awaitedWrite = records.hasChanges() ? records.nextWrite() : records.nextWrite() - 1;
    }

    void onChange(long first, long last, Delivery delivery) {
        int indexed = index.update(first, last, delivery, records.nextWrite());
        if (delivery.state().isTerminal() && last >= scannedOffset) {
            awaitedWrite = records.nextWrite();
        } else if (delivery.isAvailable()
                && delivery.count() > 0
                && indexed < Math.min(last + 1, scannedOffset) - first) {
            reset(); // An offset without a record was in flight during its scan. Another scan completes it.
        }
    }

    void onDeleted(long first, long last) {
        onChange(first, last, Delivery.COMPLETED);
    }

    void onTruncated(long logEndOffset) {
        if (logEndOffset < scannedOffset) {
            reset();
        }
    }

    void onPersisted() {
        index.onPersisted(records.persistedWrite());
    }

    /** Returns the offset of the first record that can be acquired now. */
    public OptionalLong firstReady() {
        return freeLocks() > 0 && !index.ready().isEmpty()
                ? OptionalLong.of(index.ready().first())
                : OptionalLong.empty();
    }

    /**
     * Returns the offset from which to extend the look-ahead, or empty if it is full or has enough ready records.
     *
     * @param lookAheadLimit the number of records from which the look-ahead is full
     */
    public OptionalLong nextScanOffset(int wantedRecords, int lookAheadLimit) {
        long wanted = Math.min(Math.min(wantedRecords, MAX_RECORDS_PER_FETCH), freeLocks());
        return index.ready().size() >= wanted || isFull(lookAheadLimit)
                ? OptionalLong.empty()
                : OptionalLong.of(skipCompleted());
    }

    private long freeLocks() {
        return records.persistedWrite() < awaitedWrite ? 0 : partition.limits().maxLocks() - records.lockCount();
    }

    /** Returns whether the look-ahead is full. The run limit stops only new offsets, because completing the others is what reduces the number of runs. */
    public boolean isFull(int lookAheadLimit) {
        return index.size() >= lookAheadLimit || (partition.isFull() && skipCompleted() >= records.endOffset());
    }

    private long skipCompleted() {
        scannedOffset = Math.max(
                scannedOffset,
                Math.max(records.startOffset(), partition.removed().logStartOffset()));
        while (deliveryAt(scannedOffset).state().isTerminal()) {
            scannedOffset = records.at(scannedOffset).orElseThrow().last() + 1;
        }
        return scannedOffset;
    }

    private Delivery deliveryAt(long offset) {
        return offset < records.startOffset()
                ? Delivery.COMPLETED
                : records.at(offset).map(Run::value).orElse(Delivery.NEVER);
    }

    /**
     * Applies a read of the log. It extends the look-ahead if that is not full and the read leaves no offset out.
     * Offsets of the look-ahead that have no record are completed, or fail if they were jobs.
     */
    public void apply(KeyScan scan, int lookAheadLimit) {
        if (scan.firstOffset() <= skipCompleted() && !isFull(lookAheadLimit)) {
            extend(scan);
        }
        scan.skipped().forEach(range -> records.completeGap(range.first(), Math.min(range.last(), scannedOffset - 1)));
        long expected = scan.firstOffset();
        for (KeyedOffset record : scan.records()) {
            partition.onGap(expected, Math.min(record.offset(), scannedOffset) - 1);
            expected = record.offset() + 1;
        }
        partition.onGap(expected, Math.min(scan.endOffset(), scannedOffset) - 1);
        records.advance();
    }

    private void extend(KeyScan scan) {
        for (KeyedOffset record : scan.records()) {
            Delivery delivery = deliveryAt(record.offset());
            if (record.offset() >= scannedOffset && !delivery.state().isTerminal()) {
                index.add(record.offset(), record.key(), delivery.isAvailable());
            }
        }
        scannedOffset = Math.max(scannedOffset, scan.endOffset());
    }

    /** Returns whether a record is in the look-ahead, and waits only for its predecessors or for a consumer. */
    public boolean awaitsDelivery(long offset) {
        return index.isAvailable(offset);
    }

    /**
     * Acquires ready records, the oldest first. A record that has used half of its delivery attempts is delivered alone,
     * so that a poison pill does not make other records fail with it.
     *
     * @param sizeBytes returns the size of the record at an offset, or {@link #NOT_LOADED} to skip it
     */
    public List<AcquiredRun> acquire(Request request, LongToIntFunction sizeBytes, long nowMs) {
        List<AcquiredRun> acquired = new ArrayList<>();
        NavigableSet<Long> ready = index.ready();
        long recordsLeft = fairShare(request);
        long bytesLeft = request.maxBytes();
        for (Long offset = ready.ceiling(0L); offset != null && recordsLeft > 0; offset = ready.higher(offset)) {
            int size = sizeBytes.applyAsInt(offset);
            if (size == NOT_LOADED) {
                continue;
            }
            Delivery delivery = deliveryAt(offset);
            boolean alone = delivery.count() >= partition.limits().isolatedAfter();
            if (!acquired.isEmpty() && (alone || size > bytesLeft)) {
                break;
            }
            records.extendTo(offset);
            partition.lock(new Run<>(offset, offset, delivery), delivery.count() + 1, request.memberId(), nowMs);
            append(acquired, offset, delivery.count() + 1);
            recordsLeft = alone ? 0 : recordsLeft - 1;
            bytesLeft -= size;
        }
        return acquired;
    }

    /** Divides the locks and the active keys among the consumers. Otherwise the first few would take all of them. */
    private long fairShare(Request request) {
        long active = index.ready().size() + records.lockCount();
        long byKeys = (active + request.consumers() - 1) / request.consumers();
        long byLocks = Math.min(freeLocks(), Math.max(1, partition.limits().maxLocks() / request.consumers()));
        return Math.min(Math.min(byKeys, byLocks), Math.min(request.maxRecords(), MAX_RECORDS_PER_FETCH));
    }

    private static void append(List<AcquiredRun> runs, long offset, int deliveries) {
        int last = runs.size() - 1;
        boolean adjacent = last >= 0
                && runs.get(last).last() == offset - 1
                && runs.get(last).deliveries() == deliveries;
        runs.add(new AcquiredRun(adjacent ? runs.remove(last).first() : offset, offset, deliveries));
    }

    /** Returns the current statistics. The cost grows with the size of the look-ahead. */
    public KeyOrderingStats stats(int lookAheadLimit) {
        List<KeyIndex.Backlog> backlogs = index.backlogs();
        return new KeyOrderingStats(
                index.size(),
                backlogs.stream().mapToInt(KeyIndex.Backlog::waiting).sum(),
                isFull(lookAheadLimit),
                backlogs.stream()
                        .limit(MAX_REPORTED_KEYS)
                        .map(this::blockingKey)
                        .toList());
    }

    private BlockingKey blockingKey(KeyIndex.Backlog backlog) {
        Delivery first = deliveryAt(backlog.offset());
        return new BlockingKey(
                backlog.key(),
                backlog.offset(),
                first.state(),
                first.isInBackoff(),
                first.count(),
                LockOwners.consumerOf(first.memberId()),
                backlog.waiting());
    }

    /** Returns an estimate of the heap that the look-ahead holds. */
    public long heapBytes() {
        return index.heapBytes();
    }
}

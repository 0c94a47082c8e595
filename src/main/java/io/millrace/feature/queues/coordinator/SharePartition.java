package io.millrace.feature.queues.coordinator;

import io.millrace.common.OperationError;
import io.millrace.common.file.Pages;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The acquisition and delivery state of the records of one share partition. Owned by the group's host on the partition
 * leader.
 *
 * <p>All operations are synchronous and in memory. Changes that must be durable are collected for {@link #takeChanges},
 * and a response that depends on them waits until they are persisted. If that fails, this instance is discarded and
 * rebuilt from the persisted state; there is no rollback.
 */
public final class SharePartition {
    /** Bounds memory use and the size of the state record when the partition is highly fragmented. */
    public static final int MAX_RUNS = 10_000;

    /** Keeps the event loop responsive and a state record small when many delays end at once. */
    private static final int MAX_DELAYS_AT_ONCE = 5_000;

    private final ShareRecords records;
    private final RemovedJobs removed;
    private final ReleaseReasons releaseReasons = new ReleaseReasons();
    private ShareLimits limits;
    private DeliveryLimitListener limitListener = (first, last) -> {};

    /** Learns of the records that reach the delivery limit. */
    @FunctionalInterface
    public interface DeliveryLimitListener {
        void onLimitReached(long first, long last);
    }

    /** Restores a partition that keeps everything on the heap. */
    public SharePartition(ShareLimits limits, long startOffset, List<StoredRun> stored) {
        this(limits, startOffset, stored, ShareTotals.ZERO, DelayPages.ON_HEAP);
    }

    /**
     * Restores a partition from persisted state. It must be {@linkplain #close closed}.
     *
     * @param stored the runs in write order; later ones override earlier ones. They include the first delayed run
     */
    public SharePartition(
            ShareLimits limits, long startOffset, List<StoredRun> stored, ShareTotals totals, Pages pages) {
        this.limits = limits;
        this.records = new ShareRecords(startOffset, stored, totals, limits.maxDeliveries(), pages);
        this.removed = new RemovedJobs(records);
    }

    /** Adds the delayed runs that the persisted state did not list. Must precede any other use. */
    public void restoreDelays(List<StoredRun> delayed) {
        delayed.forEach(records::restore);
    }

    /** Releases what is outside the heap. Later changes must not be persisted. */
    public void close() {
        records.delays().close();
    }

    /** Creates a new partition whose start offset has yet to be persisted. */
    public static SharePartition beginning(ShareLimits limits, long startOffset, Pages pages) {
        SharePartition partition = new SharePartition(limits, startOffset, List.of(), ShareTotals.ZERO, pages);
        partition.records.startIsNew();
        return partition;
    }

    /** Sets new limits, which apply to subsequent deliveries. */
    public void setLimits(ShareLimits changed) {
        limits = changed;
    }

    public RemovedJobs removed() {
        return removed;
    }

    public void setLimitListener(DeliveryLimitListener listener) {
        limitListener = listener;
    }

    /** Starts ordering by key, with an empty look-ahead. Records must then be acquired through the result. */
    public KeyOrdering orderByKey() {
        KeyOrdering ordering = new KeyOrdering(this, records);
        records.setOrdering(ordering);
        return ordering;
    }

    /** Stops ordering by key. The result of {@link #orderByKey} must no longer be used. */
    public void stopOrdering() {
        records.setOrdering(null);
    }

    /** Returns the first offset that is not completed. */
    public long startOffset() {
        return records.startOffset();
    }

    /** Returns the first offset that has never been delivered. */
    public long endOffset() {
        return records.endOffset();
    }

    /** Returns the next fetch offset, or empty while the limit on locks or runs is reached, or a deleted record is due. */
    public OptionalLong nextOffset() {
        if (!hasFreeLocks()) {
            return OptionalLong.empty();
        }
        OptionalLong available = records.firstAvailable();
        if (available.isPresent() && available.getAsLong() < removed.logStartOffset()) {
            return OptionalLong.empty();
        }
        return available.isPresent() || isFull() ? available : OptionalLong.of(endOffset());
    }

    public boolean hasFreeLocks() {
        return records.lockCount() < limits.maxLocks();
    }

    /** Acquires the available records among those read for a consumer. */
    public List<AcquiredRun> acquire(AcquireRequest claim, long nowMs) {
        return new Acquisition(this, claim, nowMs).run();
    }

    ShareLimits limits() {
        return limits;
    }

    long lockCount() {
        return records.lockCount();
    }

    /** Returns the available runs in a range, in order. Offsets from the end offset on form a separate run. */
    List<Run<Delivery>> availableRuns(long first, long last) {
        List<Run<Delivery>> free = new ArrayList<>();
        for (Run<Delivery> run : records.within(first, last)) {
            if (run.value().isAvailable()) {
                free.add(run);
            }
        }
        if (last >= endOffset()) {
            free.add(new Run<>(endOffset(), last, Delivery.NEVER));
        }
        return free;
    }

    /** Locks an available run for a member. */
    void lock(Run<Delivery> availableRuns, int deliveries, String memberId, long nowMs) {
        records.lock(availableRuns, deliveries, memberId, nowMs + limits.lockMs());
    }

    /** Records that these offsets were delivered as one range. */
    void delivered(AcquiredRun range) {
        records.delivered(range.first(), range.last());
    }

    /** Archives available offsets that hold nothing to deliver. */
    void archiveGap(long first, long last) {
        records.complete(first, last);
        records.advance();
    }

    /** Holds back records from the end offset on until {@code dueMs}. */
    public void delayNew(long first, long last, long dueMs) {
        records.extendTo(first);
        records.release(new Run<>(first, last, Delivery.NEVER), 0, dueMs);
    }

    /** Rejects records from the end offset on without delivering them. */
    public void rejectNew(long first, long last, String error) {
        records.extendTo(first);
        markArchiving(new Run<>(first, last, Delivery.NEVER), new DeliveryFailure(true, "", error));
        records.advance();
    }

    /** See {@link RemovedJobs#onGap}. */
    void onGap(long first, long last) {
        removed.onGap(first, last, limits.deadLetters());
    }

    /** Ends a change that may have completed or unlocked records. */
    void advance() {
        records.advance();
        removed.failDeleted(limits.deadLetters());
    }

    /** Applies a member's acknowledgments atomically. On error, none is applied. */
    public Optional<OperationError> acknowledge(String memberId, List<Acknowledgement> said, long nowMs) {
        for (Acknowledgement each : said) {
            Optional<OperationError> refusal = AcknowledgementValidator.validate(records, memberId, each);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        for (Acknowledgement each : said) {
            for (Run<Delivery> run : records.within(each.first(), each.last())) {
                if (run.value().belongsTo(memberId)) {
                    applyAcknowledgement(run, each, nowMs);
                }
            }
        }
        advance();
        return Optional.empty();
    }

    private void applyAcknowledgement(Run<Delivery> run, Acknowledgement said, long nowMs) {
        Delivery delivery = run.value();
        records.unlock(run);
        if (said.isUnsent()) {
            records.release(run, delivery.count() - 1, said.unsentDelayMs() > 0 ? nowMs + said.unsentDelayMs() : 0);
            return;
        }
        if (said.type() == AcknowledgeType.RELEASE) {
            releaseReasons.put(run.first(), run.last(), said.error());
        } else if (said.type() != AcknowledgeType.RENEW) {
            releaseReasons.remove(run.first(), run.last());
        }
        switch (said.type()) {
            case RENEW ->
                records.lock(run, delivery.count(), delivery.memberId(), nowMs + said.lockMs(limits.lockMs()));
            case ACCEPT -> records.completeAsDone(run);
            case GAP -> records.complete(run.first(), run.last());
            case REJECT -> markArchiving(run, new DeliveryFailure(true, delivery.memberId(), said.error()));
            case RELEASE -> {
                boolean asConfigured = said.backoffMs() == Acknowledgement.AS_CONFIGURED;
                long restMs = asConfigured ? limits.backoff().delayMs(delivery.count()) : said.backoffMs();
                releaseRun(run, nowMs + restMs, nowMs);
            }
        }
    }

    /** Makes a run available again at {@code dueMs}, unless it has reached the delivery limit. */
    private void releaseRun(Run<Delivery> run, long dueMs, long nowMs) {
        Delivery delivery = run.value();
        if (delivery.count() >= limits.maxDeliveries()) {
            limitListener.onLimitReached(run.first(), run.last());
            for (Run<String> reason : releaseReasons.take(run.first(), run.last())) {
                markArchiving(
                        run.within(reason.first(), reason.last()),
                        new DeliveryFailure(false, delivery.memberId(), reason.value()));
            }
            return;
        }
        records.release(run, delivery.count(), dueMs > nowMs ? dueMs : 0);
    }

    private void markArchiving(Run<Delivery> run, DeliveryFailure why) {
        if (limits.deadLetters()) {
            records.markArchiving(run, why);
        } else {
            records.completeAsFailed(run);
        }
    }

    /** Returns the first range that is waiting to be written to the DLQ. Its records share one failure reason. */
    public Optional<ArchivingRun> firstArchiving() {
        return records.firstArchiving();
    }

    /** Returns the next such range after another. */
    public Optional<ArchivingRun> archivingAfter(ArchivingRun previous) {
        return records.firstArchiving(previous.last() + 1);
    }

    /** Archives records that have been written to the DLQ or have nothing to write. */
    public void archive(long first, long last) {
        records.takeArchiving(first, last).forEach(removed::complete);
        advance();
    }

    /** Returns whether a record in a range is waiting to be written to the DLQ. */
    public boolean isArchiving(long first, long last) {
        return !records.failures().within(first, last).isEmpty();
    }

    /** Gives records one more delivery attempt at {@code dueMs}, instead of writing them to the DLQ. */
    public void deferDeadLetter(long first, long last, long dueMs) {
        for (Run<Delivery> run : records.takeArchiving(first, last)) {
            records.release(run, Math.min(run.value().count(), limits.maxDeliveries() - 1), dueMs);
        }
        advance();
    }

    /**
     * Redrives the completed records in an inclusive range, making them available with a delivery count of zero.
     *
     * @param times the number of redrives, including this one
     * @return false if no record is completed, so that all are still pending
     */
    public boolean redrive(long first, long last, int times) {
        List<Run<Delivery>> completed = completeListed(first, last);
        completed.forEach(run -> records.redrive(run.first(), run.last(), times));
        return !completed.isEmpty();
    }

    /** Returns the completed runs among records that the DLQ lists. They can be listed before that write is confirmed. */
    private List<Run<Delivery>> completeListed(long first, long last) {
        records.takeArchiving(first, last).forEach(removed::complete);
        List<Run<Delivery>> completed = new ArrayList<>();
        if (first < startOffset()) {
            completed.add(new Run<>(first, Math.min(last, startOffset() - 1), Delivery.COMPLETED));
        }
        records.within(first, last).stream()
                .filter(run -> run.value().state().isTerminal())
                .forEach(completed::add);
        return completed;
    }

    /** The number of ranges of records in the same state. Memory grows with it. */
    public int runCount() {
        return records.runs().size();
    }

    /** Returns the heap of the delays and the reasons of released records. */
    public long delayHeapBytes() {
        return records.delays().heapBytes() + releaseReasons.heapBytes();
    }

    /** Returns whether the run limit is reached, so that no more gaps may be created. */
    public boolean isFull() {
        return records.runs().size() >= MAX_RUNS;
    }

    /** Releases all records of a member that has left. A request leaves only if its response was not sent. */
    public void release(String memberId) {
        releaseWhere(delivery -> delivery.belongsTo(memberId), !LockOwners.isRequest(memberId));
    }

    /** Releases all acquired records. */
    public void releaseAll() {
        releaseWhere(delivery -> delivery.state() == RecordState.ACQUIRED, true);
    }

    /** Ends some delays early, from an offset on. Returns the offset at which to continue, or {@link Long#MAX_VALUE}. */
    public long cancelDelays(long fromOffset) {
        return records.cancelDelays(fromOffset, MAX_DELAYS_AT_ONCE);
    }

    /** Returns when the next lock or backoff expires, or empty if there is none. */
    public OptionalLong nextTimeoutMs() {
        OptionalLong lock = records.firstLockMs();
        OptionalLong rest = records.firstDelayEndMs();
        return lock.isPresent() && rest.isPresent()
                ? OptionalLong.of(Math.min(lock.getAsLong(), rest.getAsLong()))
                : lock.isPresent() ? lock : rest;
    }

    /** Releases the records whose lock or backoff has expired. If there are many, {@link #nextTimeoutMs} stays in the past. */
    public void expire(long nowMs) {
        if (records.firstLockMs().orElse(Long.MAX_VALUE) <= nowMs) {
            releaseWhere(delivery -> delivery.state() == RecordState.ACQUIRED && delivery.untilMs() <= nowMs, true);
        }
        records.endDueDelays(nowMs, MAX_DELAYS_AT_ONCE);
    }

    private void releaseWhere(Predicate<Delivery> which, boolean delivered) {
        for (Run<Delivery> run : records.runs().all()) {
            if (which.test(run.value())) {
                records.unlock(run);
                if (delivered) {
                    releaseRun(run, 0, 0);
                } else {
                    records.release(run, run.value().count() - 1, 0);
                }
            }
        }
        advance();
    }

    /** Fails the unfinished jobs below the log start offset. */
    public void advanceToLogStart(long offset) {
        removed.onLogStart(offset);
        advance();
    }

    /**
     * Truncates to the log end offset. Records beyond it were lost with the previous leader, and their offsets will be
     * reused.
     */
    public void truncateTo(long offset) {
        records.truncateFrom(offset);
        removed.onTruncated(offset);
    }

    /** Returns whether there are changes to persist. */
    public boolean hasChanges() {
        return records.hasChanges();
    }

    /**
     * Returns and clears the changes to persist, in order. Together with {@link #startOffset}, they are the complete
     * update.
     */
    public List<StoredRun> takeChanges() {
        return records.takeChanges();
    }

    /** Records that all changes taken so far are persisted. Returns whether that may have made records deliverable. */
    public boolean onPersisted() {
        records.onPersisted();
        return records.isOrdered();
    }

    /** Returns the number of completed records after the start offset. */
    public long completedCount() {
        return records.completedCount();
    }

    /** Returns the current statistics. */
    public SharePartitionStats stats() {
        return SharePartitionStats.of(records);
    }

    public ShareCounts counts() {
        return ShareCounts.of(records, removed);
    }

    /** Returns the runs that {@link #counts} takes as waiting, although not each of their offsets need hold a job. */
    public List<? extends Run<?>> waitingRuns() {
        return records.runs().all().stream()
                .filter(run -> run.value().isAvailable())
                .toList();
    }

    /**
     * Takes failed jobs out of the totals, because their DLQ record was discarded or copied. Nothing changes if the offset is not
     * completed, as after a reset.
     */
    public void dismiss(long offset, long jobs) {
        if (!completeListed(offset, offset).isEmpty()) {
            records.dismiss(jobs);
            records.advance();
        }
    }

    public ShareTotals totals() {
        return records.totals();
    }

    /** Returns a copy of all runs, for comparing two instances. */
    OffsetRuns<Delivery> runs() {
        OffsetRuns<Delivery> all = new OffsetRuns<>();
        records.within(0, Long.MAX_VALUE).forEach(run -> all.put(run.first(), run.last(), run.value()));
        return all;
    }

    /** Returns whether a record is acquired, in backoff, or available below the end offset. */
    public boolean isPending(long offset) {
        return offset >= startOffset()
                && records.at(offset)
                        .map(run -> run.value().state())
                        .filter(state -> state == RecordState.AVAILABLE || state == RecordState.ACQUIRED)
                        .isPresent();
    }

    /** Archives a record for an operator if it is pending, even if a consumer has acquired it. */
    public void skip(long offset) {
        if (isPending(offset)) {
            records.cancelTimeouts(offset, offset);
            records.completeAsFailed(new Run<>(offset, offset, Delivery.NEVER));
            records.advance();
        }
    }
}

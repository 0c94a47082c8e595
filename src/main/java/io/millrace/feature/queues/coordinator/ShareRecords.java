package io.millrace.feature.queues.coordinator;

import io.millrace.common.file.Pages;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The record states of one share partition, and the changes not yet persisted. Owned by its {@link SharePartition},
 * which makes the decisions; this class only does the bookkeeping.
 *
 * <pre>
 *        startOffset                                     endOffset
 *             │ available, acquired, acknowledged, archived  │ never delivered
 *  completed ─┴──────────────────────────────────────────────┴──────────────────────►
 * </pre>
 *
 * <p>Invariant: the runs cover all offsets from start to end, and the first record is not completed. The runs show the records in
 * {@link #delays} as completed; {@link #within} and {@link #at} return their real state.
 */
final class ShareRecords {
    private final OffsetRuns<Delivery> runs = new OffsetRuns<>();
    private final ShareLocks locks = new ShareLocks();
    private final DelayedRuns delays;
    private final DeliveryFailures deliveryFailures = new DeliveryFailures();
    /** The redrive counts of records. Not persisted. */
    private final OffsetRuns<Integer> redrives = new OffsetRuns<>();

    private final List<StoredRun> changes = new ArrayList<>();
    private ShareTotals totals;
    private long startOffset;
    private long endOffset;
    private long storedStartOffset;
    private long nextWrite = 1;
    private long persistedWrite;
    private @Nullable KeyOrdering ordering;

    /** Restores the persisted runs. Later ones override earlier ones. */
    ShareRecords(long startOffset, List<StoredRun> stored, ShareTotals totals, int maxDeliveries, Pages pages) {
        this.delays = new DelayedRuns(pages);
        this.totals = totals;
        this.startOffset = startOffset;
        this.endOffset = startOffset;
        this.storedStartOffset = startOffset;
        stored.forEach(this::restore);
        fillGaps();
        for (Run<Delivery> run : runs.inOrder()) {
            if (run.value().state() == RecordState.ARCHIVING) {
                boolean rejected = run.value().count() < maxDeliveries;
                deliveryFailures.put(run.first(), run.last(), new DeliveryFailure(rejected, "", ""));
            } else if (run.value().state() == RecordState.ACQUIRED) {
                locks.add(run.value().untilMs(), run.count());
            }
        }
        advance();
    }

    /**
     * Delivery ranges are not persisted, so records that were released together are assumed to have been delivered
     * together.
     */
    void restore(StoredRun run) {
        long first = Math.max(run.first(), startOffset);
        long size = run.last() - run.first() + 1;
        if (first > run.last()) {
            return;
        }
        if (run.isDelayed()) {
            long dueMs = run.dueMs() == StoredRun.OVERDUE ? 0 : run.dueMs();
            putDelayed(first, run.last(), Delivery.released(run.deliveries(), dueMs, size));
        } else if (run.lock().isPresent()) {
            StoredLock lock = run.lock().get();
            put(
                    first,
                    run.last(),
                    new Delivery(RecordState.ACQUIRED, run.deliveries(), lock.owner(), lock.restoredUntilMs(), size));
        } else if (run.state() == RecordState.AVAILABLE && run.deliveries() > 0) {
            put(first, run.last(), Delivery.released(run.deliveries(), 0, size));
        } else {
            put(first, run.last(), Delivery.completed(run.state(), run.deliveries()));
        }
    }

    /** Records that were never delivered have no persisted state. */
    private void fillGaps() {
        long expected = startOffset;
        for (Run<Delivery> run : runs.all()) {
            if (run.first() > expected) {
                runs.put(expected, run.first() - 1, Delivery.NEVER);
            }
            expected = run.last() + 1;
        }
    }

    /** Marks the initial start offset as not yet persisted. */
    void startIsNew() {
        storedStartOffset = ShareState.UNSET;
    }

    /** Sets the ordering that is notified of every change, or null for none. */
    void setOrdering(@Nullable KeyOrdering changed) {
        ordering = changed;
    }

    boolean isOrdered() {
        return ordering != null;
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return endOffset;
    }

    OffsetRuns<Delivery> runs() {
        return runs;
    }

    DelayedRuns delays() {
        return delays;
    }

    DeliveryFailures failures() {
        return deliveryFailures;
    }

    ShareTotals totals() {
        return totals;
    }

    /** Keeps the first value that it is given. */
    void initCompactedBelow(long offset) {
        totals = totals.withCompactedBelow(totals.compactedBelow().or(() -> Optional.of(offset)));
    }

    /** Returns the number of acquired records. */
    long lockCount() {
        return locks.count();
    }

    /** Returns a copy of the runs in a range, clipped to the start offset, in order. */
    List<Run<Delivery>> within(long first, long last) {
        return delays.overlay(runs, Math.max(first, startOffset), last, Function.identity());
    }

    /** Returns the run that starts at an offset, if that is between the start and end offsets. */
    Optional<Run<Delivery>> at(long offset) {
        long delayed = delays.firstOffsetFrom(offset);
        return delayed == offset
                ? delays.from(offset).map(run -> run.within(offset, run.last()))
                : runs.at(offset).map(run -> run.within(offset, delayed - 1));
    }

    /** Returns the first available offset below the end offset. */
    OptionalLong firstAvailable() {
        long due = delays.firstDue().map(Run::first).orElse(endOffset);
        for (Run<Delivery> run : runs.inOrder()) {
            if (run.value().isAvailable()) {
                return OptionalLong.of(Math.min(due, run.first()));
            }
        }
        return due < endOffset ? OptionalLong.of(due) : OptionalLong.empty();
    }

    private void put(long first, long last, Delivery delivery) {
        delays.remove(first, last);
        runs.put(first, last, delivery);
        onChange(first, last, delivery);
    }

    private void putDelayed(long first, long last, Delivery delivery) {
        delays.put(first, last, delivery);
        runs.put(first, last, Delivery.COMPLETED);
        onChange(first, last, delivery);
    }

    private void onChange(long first, long last, Delivery delivery) {
        endOffset = Math.max(endOffset, last + 1);
        if (ordering != null) {
            ordering.onChange(first, last, delivery);
        }
    }

    /** Locks a run for a member, or extends its lock. The member must not learn of it before it is persisted. */
    void lock(Run<Delivery> run, int deliveries, String memberId, long untilMs) {
        put(run.first(), run.last(), run.value().acquiredBy(memberId, deliveries, untilMs));
        locks.add(untilMs, run.count());
        StoredLock lock = StoredLock.of(memberId, untilMs, run.value().belongsTo(memberId));
        changes.add(new StoredRun(run.first(), run.last(), RecordState.AVAILABLE, deliveries, 0, Optional.of(lock)));
    }

    /** Records that these offsets were delivered as one range, for those that are delivered for the first time. */
    void delivered(long first, long last) {
        for (Run<Delivery> run : runs.within(first, last)) {
            if (run.value().rangeSize() == 0) {
                runs.put(run.first(), run.last(), run.value().with(last - first + 1));
            }
        }
    }

    /** Drops the locks of a run. The caller must set its new state immediately. */
    void unlock(Run<Delivery> run) {
        locks.remove(run.value().untilMs(), run.count());
    }

    /** Sets the state of a range and queues the change for persistence. */
    void setState(long first, long last, RecordState state, int deliveries) {
        put(first, last, Delivery.completed(state, deliveries));
        changes.add(new StoredRun(first, last, state, deliveries));
    }

    /** Completes offsets that hold no job. */
    void complete(long first, long last) {
        setState(first, last, Delivery.COMPLETED.state(), Delivery.COMPLETED.count());
    }

    void completeAsDone(Run<Delivery> run) {
        complete(run.first(), run.last());
        totals = totals.plusDone(run.count());
    }

    void completeAsFailed(Run<Delivery> run) {
        completeAsFailed(run, run.count());
    }

    void completeAsFailed(Run<Delivery> run, long jobs) {
        complete(run.first(), run.last());
        totals = totals.plusFailed(jobs);
    }

    void dismiss(long failedJobs) {
        totals = totals.plusFailed(-Math.min(failedJobs, totals.failed()));
        storedStartOffset = ShareState.UNSET; // Every write has the totals.
    }

    /** Makes a run available again at {@code dueMs}, or immediately if that is 0. */
    void release(Run<Delivery> run, int deliveries, long dueMs) {
        Delivery released = Delivery.released(
                deliveries, dueMs, deliveries == 0 ? 0 : run.value().rangeSize());
        if (dueMs > 0) {
            putDelayed(run.first(), run.last(), released);
        } else {
            put(run.first(), run.last(), released);
        }
        changes.add(new StoredRun(run.first(), run.last(), RecordState.AVAILABLE, deliveries, dueMs));
    }

    /** Ends the delays that are due, up to a number of runs. The persisted due times need no update. */
    void endDueDelays(long nowMs, int maxRuns) {
        for (int i = 0; i < maxRuns && firstDelayEndMs().orElse(Long.MAX_VALUE) <= nowMs; i++) {
            endDelay(delays.nextDue().orElseThrow());
        }
    }

    /** Ends delays early, up to a number of runs from an offset on. Returns the offset of the next, or {@link Long#MAX_VALUE}. */
    long cancelDelays(long fromOffset, int maxRuns) {
        long next = fromOffset;
        for (Run<Delivery> run : delays.within(fromOffset, Long.MAX_VALUE, maxRuns)) {
            if (run.value().isInBackoff()) {
                endDelay(run);
                changes.add(new StoredRun(
                        run.first(),
                        run.last(),
                        RecordState.AVAILABLE,
                        run.value().count(),
                        StoredRun.OVERDUE));
            }
            next = run.last() + 1;
        }
        return delays.firstOffsetFrom(next);
    }

    private void endDelay(Run<Delivery> run) {
        putDelayed(
                run.first(),
                run.last(),
                Delivery.released(run.value().count(), 0, run.value().rangeSize()));
    }

    /** Marks a run to be archived once it has been written to the DLQ. */
    void markArchiving(Run<Delivery> run, DeliveryFailure why) {
        setState(run.first(), run.last(), RecordState.ARCHIVING, run.value().count());
        deliveryFailures.put(run.first(), run.last(), why);
    }

    /** Returns the first range that is waiting to be written to the DLQ. Its records share one failure reason. */
    Optional<ArchivingRun> firstArchiving() {
        return firstArchiving(0);
    }

    /** Like {@link #firstArchiving()}, from an offset on. */
    Optional<ArchivingRun> firstArchiving(long from) {
        return deliveryFailures.first(from).map(why -> {
            Run<Delivery> run =
                    runs.within(Math.max(from, why.first()), why.last()).get(0);
            long last = run.last();
            int before = 0;
            for (Run<Integer> known : redrives.within(run.first(), run.last())) {
                boolean here = known.first() == run.first();
                before = here ? known.value() : 0;
                last = here ? known.last() : known.first() - 1;
                break;
            }
            return new ArchivingRun(run.first(), last, run.value().count(), why.value(), before);
        });
    }

    /** Resets a range to never delivered, even below the start offset, and records its redrive count. */
    void redrive(long first, long last, int times) {
        if (first < startOffset) {
            complete(first, startOffset - 1);
            startOffset = first;
        }
        setState(first, last, RecordState.AVAILABLE, 0);
        redrives.put(first, last, times);
        totals = totals.redriven(last - first + 1);
        if (ordering != null) {
            ordering.reset();
        }
    }

    /** Completes the available offsets in a range that has no records. */
    void completeGap(long first, long last) {
        if (first > last) {
            return;
        }
        extendTo(last + 1);
        for (Run<Delivery> run : within(first, last)) {
            if (run.value().isAvailable()) {
                complete(run.first(), run.last());
            }
        }
    }

    /** Extends the end offset, marking the new offsets as never delivered. */
    void extendTo(long offset) {
        if (offset > endOffset) {
            put(endOffset, offset - 1, Delivery.NEVER);
        }
    }

    /** Takes the runs in a range that are waiting for the DLQ. The caller must set their new state immediately. */
    List<Run<Delivery>> takeArchiving(long first, long last) {
        deliveryFailures.remove(first, last);
        return within(first, last).stream()
                .filter(run -> run.value().state() == RecordState.ARCHIVING)
                .toList();
    }

    /** Returns when the first lock expires. */
    OptionalLong firstLockMs() {
        return locks.firstMs();
    }

    /** Returns when the first delay ends. */
    OptionalLong firstDelayEndMs() {
        return delays.nextDue()
                .map(run -> OptionalLong.of(run.value().untilMs()))
                .orElse(OptionalLong.empty());
    }

    /** Advances the start offset past completed records. */
    void advance() {
        long firstDelayed = delays.firstOffsetFrom(startOffset);
        Optional<Run<Delivery>> first = runs.first();
        while (first.isPresent() && first.get().value().state().isTerminal() && startOffset < firstDelayed) {
            startOffset = Math.min(first.get().last() + 1, firstDelayed);
            runs.removeBelow(startOffset);
            first = runs.first();
        }
        redrives.removeBelow(startOffset);
    }

    /** Drops the locks and delays in a range. The caller must set its new state immediately. */
    void cancelTimeouts(long first, long last) {
        for (Run<Delivery> run : runs.within(first, last)) {
            if (run.value().state() == RecordState.ACQUIRED) {
                unlock(run);
            }
        }
        delays.remove(first, last);
    }

    /** Drops the state from an offset on, because those offsets will be reused. */
    void truncateFrom(long offset) {
        if (offset < endOffset) {
            removeFrom(offset);
        }
        if (ordering != null) {
            ordering.onTruncated(offset);
        }
    }

    private void removeFrom(long offset) {
        cancelTimeouts(offset, endOffset - 1);
        runs.remove(offset, endOffset - 1);
        deliveryFailures.remove(offset, endOffset - 1);
        changes.removeIf(change -> change.first() >= offset);
        changes.add(new StoredRun(offset, endOffset - 1, RecordState.AVAILABLE, 0));
        endOffset = offset;
        startOffset = Math.min(startOffset, offset);
    }

    /** Drops the state below an offset. The records there that were not completed have failed, less those that were no jobs. */
    void removeBelow(long offset, long nonJobs) {
        long removed = offset - startOffset - nonJobs;
        long completedBefore = completedCount();
        if (ordering != null) {
            ordering.onDeleted(startOffset, offset - 1);
        }
        cancelTimeouts(startOffset, offset - 1);
        runs.removeBelow(offset);
        deliveryFailures.removeBelow(offset);
        totals = totals.plusFailed(removed - (completedBefore - completedCount()));
        startOffset = offset;
        endOffset = Math.max(endOffset, offset);
        advance();
    }

    boolean hasChanges() {
        return !changes.isEmpty() || startOffset != storedStartOffset;
    }

    List<StoredRun> takeChanges() {
        List<StoredRun> taken =
                changes.stream().filter(run -> run.last() >= startOffset).toList();
        changes.clear();
        storedStartOffset = startOffset;
        nextWrite++;
        return taken;
    }

    /** Returns the number of the state write that will hold the changes made now. */
    long nextWrite() {
        return nextWrite;
    }

    /** Returns the number of the latest state write that has succeeded. */
    long persistedWrite() {
        return persistedWrite;
    }

    void onPersisted() {
        persistedWrite = nextWrite - 1;
        if (ordering != null) {
            ordering.onPersisted();
        }
    }

    long completedCount() {
        long count = -delays.delayedCount() - delays.dueCount();
        for (Run<Delivery> run : runs.inOrder()) {
            count += run.value().state().isTerminal() ? run.count() : 0;
        }
        return count;
    }
}

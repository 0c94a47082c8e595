package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.List;

/**
 * Fails the unfinished jobs that retention, a trim or compaction has removed. Like other failed records, they are completed only
 * after the DLQ lists them. A locked job is left to its worker, which can still accept it. Owned by its {@link SharePartition}.
 *
 * <p>An offset counts only if the group has seen a job there, or the log shows that it held one while the group existed.
 */
public final class RemovedJobs {
    /** Delays are kept outside the heap, so only this many ranges of them wait for the DLQ at a time. */
    private static final int MAX_WAITING_RUNS = 2_000;

    private final ShareRecords records;

    /** The offsets that wait for the DLQ, and that were delivered, delayed or redriven. Not persisted. */
    private final OffsetRuns<Boolean> seen = new OffsetRuns<>();

    private RemovedOffsets offsets = RemovedOffsets.UNCOMPACTED;
    private long logStartOffset;

    RemovedJobs(ShareRecords records) {
        this.records = records;
    }

    public void setOffsets(RemovedOffsets known) {
        offsets = known;
        records.initCompactedBelow(known.compactedBelow());
    }

    public long logStartOffset() {
        return logStartOffset;
    }

    void onLogStart(long offset) {
        logStartOffset = Math.max(logStartOffset, offset);
    }

    void onTruncated(long logEndOffset) {
        logStartOffset = Math.min(logStartOffset, logEndOffset);
        seen.remove(logEndOffset, Long.MAX_VALUE - 1);
    }

    /** Fails the jobs below the log start offset that no worker holds. */
    void failDeleted(boolean hasDlq) {
        long first = records.startOffset();
        if (logStartOffset <= first) {
            return;
        }
        long readBelow = records.endOffset();
        records.extendTo(logStartOffset);
        if (!hasDlq) {
            long nonJobs = records.runs().within(first, logStartOffset - 1).stream()
                    .filter(run -> !run.value().state().isTerminal())
                    .mapToLong(run -> run.count() - jobCount(run))
                    .sum();
            records.removeBelow(logStartOffset, nonJobs);
            return;
        }
        for (Run<Delivery> run : records.runs().within(first, logStartOffset - 1)) {
            if (run.value().isAvailable()) {
                fail(run, true, readBelow);
            }
        }
        int room = MAX_WAITING_RUNS - records.failures().size();
        records.delays().within(first, logStartOffset - 1, room).forEach(run -> fail(run, true, readBelow));
        records.advance();
    }

    /** Ends the available offsets in a range for which a read has found nothing. */
    void onGap(long first, long last, boolean hasDlq) {
        if (first > last) {
            return;
        }
        if (!offsets.areGapsJobs()) {
            records.completeGap(first, last);
            return;
        }
        long readBelow = records.endOffset();
        records.extendTo(last + 1);
        for (Run<Delivery> run : records.within(first, last)) {
            if (run.value().isAvailable()) {
                fail(run, hasDlq, readBelow);
            }
        }
    }

    /**
     * The delivery count is dropped, so that neighbors merge.
     *
     * @param readBelow a job below it may have been redriven, which only the DLQ shows
     */
    private void fail(Run<Delivery> run, boolean hasDlq, long readBelow) {
        if (run.value().count() > 0 || records.delays().firstOffsetFrom(run.first()) == run.first()) {
            seen.put(run.first(), run.last(), true);
        }
        Run<Delivery> removed = new Run<>(run.first(), run.last(), Delivery.NEVER);
        boolean mayBeRedriven = run.first() < readBelow && offsets.maxJobCount(run.first(), run.last()) > 0;
        if (hasDlq && (mayBeRedriven || jobCount(removed) > 0)) {
            records.markArchiving(removed, DeliveryFailure.REMOVED);
        } else {
            complete(removed);
        }
    }

    /** Completes a run as failed, and counts its jobs. */
    void complete(Run<Delivery> run) {
        records.completeAsFailed(run, jobCount(run));
        seen.remove(run.first(), run.last());
    }

    /** Notes that an offset which waits for the DLQ held a redriven job. */
    public void onRedriven(long offset) {
        seen.put(offset, offset, true);
    }

    /** Notes that failed records which wait for the DLQ are no longer in the log. */
    public void onMissing(long first, long last) {
        for (Run<DeliveryFailure> failed : records.failures().within(first, last)) {
            for (Run<Delivery> run : records.runs().within(failed.first(), failed.last())) {
                DeliveryFailure failure =
                        run.value().count() > 0 ? failed.value().asMissing() : DeliveryFailure.REMOVED;
                records.failures().put(run.first(), run.last(), failure);
            }
        }
    }

    /** Returns the removed jobs in a range that wait for the DLQ, and that no worker has failed. */
    public List<Run<DeliveryFailure>> waiting(long first, long last) {
        return records.failures().within(first, last).stream()
                .filter(run -> run.value().equals(DeliveryFailure.REMOVED))
                .toList();
    }

    /** Returns how many offsets of a run count as jobs when it fails. */
    long jobCount(Run<Delivery> run) {
        return run.value().count() > 0 ? run.count() : jobCount(run.first(), run.last());
    }

    /** Returns how many offsets of an inclusive range are known to have held jobs. */
    public long jobCount(long first, long last) {
        long count = 0;
        long next = first;
        for (Run<Boolean> run : seen.within(first, last)) {
            count += unseenJobCount(next, run.first() - 1) + offsets.maxJobCount(run.first(), run.last());
            next = run.last() + 1;
        }
        return count + unseenJobCount(next, last);
    }

    private long unseenJobCount(long first, long last) {
        long from = Math.max(first, records.totals().compactedBelow().orElse(0L));
        return from > last ? 0 : offsets.minJobCount(from, last);
    }
}

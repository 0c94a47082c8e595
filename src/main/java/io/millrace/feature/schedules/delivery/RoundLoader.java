package io.millrace.feature.schedules.delivery;

import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.PendingRecords;
import io.millrace.feature.schedules.index.RecordLoader;
import io.millrace.feature.schedules.index.ScheduleLog;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.log.record.CorruptRecordException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads the records of each round. If the order of delivery jumps between batches, every record would cost a read of its
 * whole batch, so it then reads ahead for the next rounds. Only the index decides what is delivered: a record that is
 * canceled after it was read is never asked for. Confined to the dispatcher's thread.
 */
final class RoundLoader {
    private static final int MAX_ROUND_RECORDS = 2_500;

    /** A round waits for five writes, so it is this much larger if no other round holds memory. */
    private static final int SOLE_ROUND_FACTOR = 3;

    private static final int MAX_AHEAD_RECORDS = 10_000;
    private static final long MAX_AHEAD_BYTES = 4 << 20;

    private final ScheduleLog log;
    private final PendingRecords pending;
    private final DeliveryTotals totals;
    private @Nullable RecordLoader ahead;
    private int aheadRecords;

    RoundLoader(ScheduleLog log, PendingRecords pending, DeliveryTotals totals) {
        this.log = log;
        this.pending = pending;
        this.totals = totals;
    }

    /** Returns the first records that are due by a time. There must be one.
     *
     * @param followsRepeats keeps the round small, because the pause after repeats delays all records
     */
    List<ScheduledRecord> next(long dueByMs, boolean followsRepeats) throws IOException, CorruptRecordException {
        int factor = ahead == null && !followsRepeats && totals.isIdle() ? SOLE_ROUND_FACTOR : 1;
        long maxBytes = factor * RecordLoader.DEFAULT_BYTES;
        RecordLoader loader = ahead == null ? new RecordLoader(log, List.of(), maxBytes) : ahead;
        List<ScheduledRecord> records = loader.take(firstDue(dueByMs, factor * MAX_ROUND_RECORDS), maxBytes);
        if (ahead != null) {
            aheadRecords -= records.size();
            if (aheadRecords <= 0) {
                release();
            }
        } else if (loader.reachedReadLimit() && totals.mayReadAhead()) {
            readAhead(records, dueByMs);
        }
        return records;
    }

    /** Expects as many records as will fit, because distant ones would otherwise take the room of the next. */
    private void readAhead(List<ScheduledRecord> round, long dueByMs) {
        long roundBytes = round.stream().mapToLong(ScheduledRecord::sizeBytes).sum();
        int fitting = (int) Math.min(MAX_AHEAD_RECORDS, MAX_AHEAD_BYTES * round.size() / roundBytes);
        List<DueRecord> due = firstDue(dueByMs, round.size() + fitting);
        aheadRecords = due.size() - round.size();
        ahead = new RecordLoader(log, due.subList(round.size(), due.size()), MAX_AHEAD_BYTES);
        totals.addReadingAhead(1);
    }

    private List<DueRecord> firstDue(long dueByMs, int limit) {
        return pending.range(new DueRecord(Long.MIN_VALUE, 0), dueByMs, limit);
    }

    /** Drops what was read ahead. Must be called when no round follows soon. */
    void release() {
        if (ahead != null) {
            ahead = null;
            totals.addReadingAhead(-1);
        }
    }
}

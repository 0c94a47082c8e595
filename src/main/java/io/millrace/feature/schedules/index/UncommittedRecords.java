package io.millrace.feature.schedules.index;

import io.millrace.common.Outcome;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Searches the open transactions of a partition, whose records are only in the log. Confined to the index's thread. */
final class UncommittedRecords {
    /** These bound the time for which a search delays deliveries. */
    private static final int MAX_BATCHES = 10_000;

    private static final long MAX_BYTES = 16 << 20;

    private final ScheduleLog log;
    private final OpenTransactions transactions;

    /** A record that becomes pending if its transaction commits. */
    record Match(DueRecord due, Optional<String> id) {}

    /** The result of a search, which is not {@code complete} if it reached a limit. */
    record Matches(List<Match> records, boolean complete) {}

    UncommittedRecords(ScheduleLog log, OpenTransactions transactions) {
        this.log = log;
        this.transactions = transactions;
    }

    /** Returns the records below {@code endOffset} that a cancellation refers to. */
    Matches find(Instruction.Cancel cancel, long endOffset) throws IOException, CorruptRecordException {
        long firstOffset = transactions.firstClientOffsetExcept(RecordBatch.NO_PRODUCER_ID);
        List<Long> offsets = cancel instanceof Instruction.CancelOffset at
                ? List.of(at.offset())
                : transactions.batchOffsets(MAX_BATCHES);
        List<Match> found = new ArrayList<>();
        long readBytes = 0;
        for (long offset : offsets) {
            if (readBytes >= MAX_BYTES) {
                return new Matches(found, false);
            }
            if (offset >= firstOffset && offset < endOffset) {
                RecordBatch batch = new RecordBatch().wrap(log.read(offset, 1), 0);
                readBytes += batch.sizeBytes();
                if (batch.isTransactional() && transactions.contains(batch.producerId(), offset)) {
                    search(batch, cancel, found);
                }
            }
        }
        return new Matches(found, offsets.size() < MAX_BATCHES);
    }

    private static void search(RecordBatch batch, Instruction.Cancel cancel, List<Match> found)
            throws CorruptRecordException {
        try (RecordReader record = RecordReader.open(batch)) {
            while (record.next()) {
                Outcome<Instruction> parsed =
                        ScheduleHeaders.parse(record.headers(), record.value() != null, record.timestampMs());
                if (parsed instanceof Outcome.Done<Instruction> done
                        && done.value() instanceof Instruction.Deliver deliver
                        && refersTo(cancel, record.offset(), deliver)) {
                    found.add(new Match(new DueRecord(deliver.dueMs(), record.offset()), deliver.id()));
                }
            }
        }
    }

    private static boolean refersTo(Instruction.Cancel cancel, long offset, Instruction.Deliver deliver) {
        return cancel instanceof Instruction.CancelId named
                ? deliver.id().equals(Optional.of(named.id()))
                : cancel.equals(new Instruction.CancelOffset(offset));
    }
}

package io.millrace.feature.search.query;

import io.millrace.common.Clock;
import io.millrace.feature.search.output.MatchWriter;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.TransactionStates;
import io.millrace.http.decoding.SchemaNotLoadedException;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordBudget;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans the fetched batches of one partition in short time slices: decompresses records, applies the filter and
 * serializes matches.
 *
 * <p>Confined to one thread at a time: the search hands it to a worker for each slice, and closes it between slices. A
 * slice ends at its time limit or once it has enough bytes of matches, even in the middle of a batch.
 */
final class BatchCursor implements CandidateRecord {
    /** The duration of a time slice that leaves the CPU to clients. */
    static final long YIELDING_SLICE_NANOS = 2_000_000;

    /** When a time slice ends: after a time, or with this many bytes of matches. */
    record SliceLimit(long nanos, int matchBytes) {}

    private static final int RECORDS_PER_TIME_CHECK = 16;

    private final int partition;
    private final LogCursor cursor;
    private final TransactionStates transactions;
    private LongPredicate isCounted = offset -> true;
    private boolean inBatch;
    private boolean ended;

    /** Whether the reader's current record has not been examined yet. */
    private boolean recordPending;

    // The matches of the current slice.
    private List<Match> matches = new ArrayList<>();
    private long matchBytes;
    private int maxMatchBytes;
    private long records;
    private long scannedBytes;
    private long failed;
    private long oldestMs;
    private long newestMs;
    private @Nullable String unreadable;
    private @Nullable RecordBudget exportBudget;
    private boolean lacksMemory;

    /** The schema that must be fetched before the current record can be examined. */
    private @Nullable SchemaTag missingSchema;

    BatchCursor(
            int partition, InMemoryFetchResult found, long wantedFrom, long wantedTo, TransactionStates transactions) {
        this.transactions = transactions;
        this.partition = partition;
        this.cursor = found.cursor(wantedFrom).until(wantedTo);
    }

    /** Counts only these offsets as examined or failed, for a scan that has gone back. */
    BatchCursor counting(LongPredicate offsets) {
        isCounted = offsets;
        return this;
    }

    /**
     * Makes a slice end early at a large record for which the budget has no heap now.
     *
     * @param exports whether the writer writes the whole record as text
     */
    BatchCursor within(RecordBudget budget, boolean exports) {
        exportBudget = exports ? budget : null;
        cursor.admitting(sizeBytes -> {
            lacksMemory = !budget.tryDecompress(sizeBytes);
            return !lacksMemory;
        });
        return this;
    }

    /** Returns whether the last slice ended for lack of memory. The rest must then be read again. */
    boolean lacksMemory() {
        return lacksMemory;
    }

    /** Runs one time slice. */
    ScanStep scan(RecordFilter filter, MatchWriter writer, Clock clock, SliceLimit limit) {
        matches = new ArrayList<>();
        maxMatchBytes = limit.matchBytes();
        matchBytes = 0;
        records = 0;
        scannedBytes = 0;
        failed = 0;
        oldestMs = Long.MAX_VALUE;
        newestMs = Long.MIN_VALUE;
        unreadable = null;
        missingSchema = null;
        lacksMemory = false;
        long deadlineNanos = clock.nowNanos() + limit.nanos();
        while (!ended
                && missingSchema == null
                && !lacksMemory
                && matchBytes < maxMatchBytes
                && clock.nowNanos() < deadlineNanos) {
            advance(filter, writer);
        }
        return new ScanStep(
                matches,
                records,
                scannedBytes,
                failed,
                ended,
                cursor.nextOffset(),
                oldestMs,
                newestMs,
                Optional.ofNullable(unreadable));
    }

    /** Opens the next batch, or examines some records of the open one. */
    private void advance(RecordFilter filter, MatchWriter writer) {
        try {
            if (inBatch) {
                read(filter, writer);
            } else {
                open();
            }
        } catch (CorruptRecordException | UnreadableHeaders corrupt) {
            unreadable = "Skipped the unreadable batch at offset "
                    + cursor.batch().baseOffset() + " of partition " + partition + ": " + corrupt.getMessage();
            inBatch = false;
        }
    }

    private void open() throws CorruptRecordException {
        ended = !cursor.nextBatch();
        inBatch = !ended && cursor.isVisible();
        // Counted on opening the batch, because the last slice may end right after its last record.
        if (!ended
                && isCounted.test(cursor.batch().baseOffset())
                && isCounted.test(cursor.batch().nextOffset() - 1)) {
            scannedBytes += cursor.batch().sizeBytes();
        }
    }

    /** Returns a schema to fetch before the next slice, which retries the same record. */
    Optional<SchemaTag> missingSchema() {
        return Optional.ofNullable(missingSchema);
    }

    private void read(RecordFilter filter, MatchWriter writer) throws CorruptRecordException {
        for (int count = 0; count < RECORDS_PER_TIME_CHECK && matchBytes < maxMatchBytes; count++) {
            boolean isAgain = recordPending;
            recordPending = false;
            if (!isAgain && !cursor.nextInBatch()) {
                inBatch = false;

                return;
            }
            try {
                examine(cursor.record(), filter, writer);
                if (lacksMemory) {
                    return;
                }
            } catch (SchemaNotLoadedException missing) {
                missingSchema = missing.tag();
                recordPending = true;
                return;
            }
            cursor.passRecord();
        }
    }

    private void examine(RecordReader source, RecordFilter filter, MatchWriter writer) {
        RecordFilter.Verdict verdict = filter.test(this);
        if (verdict == RecordFilter.Verdict.ACCEPTED && exportBudget != null) {
            lacksMemory = !exportBudget.tryWrite(
                    new OutgoingRecord("", partition, offset(), timestampMs(), key(), value(), headers()));
            if (lacksMemory) {
                return;
            }
        }
        int count = isCounted.test(source.offset()) ? 1 : 0;
        records += count;
        oldestMs = Math.min(oldestMs, source.timestampMs());
        newestMs = Math.max(newestMs, source.timestampMs());
        if (verdict == RecordFilter.Verdict.ACCEPTED) {
            byte[] json = writer.write(cursor.batch(), this, transactions.at(cursor.batch(), source.offset()));
            Match match = new Match(partition, source.offset(), source.timestampMs(), json);
            matches.add(match);
            matchBytes += match.heldBytes();
        } else if (verdict == RecordFilter.Verdict.FAILED) {
            failed += count;
        }
    }

    /** Returns the heap that it keeps between slices, in addition to the batches. */
    int decompressedBytes() {
        return cursor.decompressedBytes();
    }

    /** Releases the codec's memory. */
    void close() {
        cursor.close();
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long offset() {
        return cursor.record().offset();
    }

    @Override
    public long timestampMs() {
        return cursor.record().timestampMs();
    }

    @Override
    public @Nullable ByteBuffer key() {
        return cursor.record().key();
    }

    @Override
    public @Nullable ByteBuffer value() {
        return cursor.record().value();
    }

    @Override
    public List<RecordHeader> headers() {
        try {
            int count = cursor.record().headerCount();
            if (count > RecordReader.MAX_DECODED_HEADERS) {
                if (exportBudget != null) {
                    throw new RequestRejectedException(RecordBudget.tooLargeError(partition, offset()));
                }
                throw new CorruptRecordException(
                        "a record has " + count + " headers, which is too many for this broker's heap");
            }
            return cursor.record().headers();
        } catch (CorruptRecordException corrupt) {
            throw new UnreadableHeaders(corrupt);
        }
    }

    /** Propagates a corrupt-record error through filters and writers, which are unaware of batches. */
    private static final class UnreadableHeaders extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnreadableHeaders(CorruptRecordException cause) {
            super(cause.getMessage(), cause);
        }
    }
}

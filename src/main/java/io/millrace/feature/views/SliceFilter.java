package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.filter.RecordFilter;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.masking.HiddenFields;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.SchemaTag;
import io.millrace.partition.service.FetchedPartition;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Filters what one read of a log has returned, one time slice at a time. It can pause after any record, and holds no
 * buffers while it is paused. Transaction markers are left out, and so are aborted records for read_committed, so the
 * consumer needs no list of aborted transactions. Confined to one thread at a time.
 */
@SuppressWarnings("EnumOrdinal") // A map would box the count of each record.
final class SliceFilter {
    /** Bounds the memory for a batch that decompresses to a multiple of its size. */
    private static final int MAX_MATCHED_BYTES = 512 << 10;

    /** After a pause within a batch, the work must outweigh decompressing the batch up to that record again. */
    private static final int WORK_PER_RESUME = 4;

    /** Why a time slice ended. */
    enum Stop {
        END_OF_SLICE,
        TIME_SLICE_OVER,
        /** It did not begin, because the {@link FilterRound} was over. */
        ROUND_OVER,
        RESPONSE_FULL,
        /** The next record needs the {@link #missingSchemas}. */
        SCHEMA_MISSING
    }

    /**
     * What to filter, and for whom.
     *
     * @param denseBatches whether the batches of the result must have no offset gaps
     */
    record Input(
            int partition,
            FetchedPartition fetched,
            ViewProgram program,
            PayloadDecoder decoder,
            boolean denseBatches) {}

    private final Input input;
    private final ViewOutput output;
    private final ServedView.Counters counters;
    private final Clock clock;
    private final long[] verdictCounts = new long[RecordFilter.Verdict.values().length];
    private int position;
    private long pauseNanos;
    private List<SchemaTag> missingSchemas = List.of();
    private @Nullable MatchedRecords matched;

    SliceFilter(Input input, ViewOutput output, ServedView.Counters counters, Clock clock) {
        this.input = input;
        this.output = output;
        this.counters = counters;
        this.clock = clock;
    }

    List<SchemaTag> missingSchemas() {
        return missingSchemas;
    }

    /** Runs one time slice, which covers at least one record or batch. */
    Stop run() throws CorruptRecordException {
        long startNanos = clock.nowNanos();
        pauseNanos = startNanos + FilterScheduler.TIME_SLICE_NANOS;
        // A rewritten batch gets a new checksum, so the consumer could not detect corruption.
        try (LogCursor cursor = LogCursor.over(input.fetched().records(), position, output.cursor())
                .hiding(input.fetched().abortedTransactions())
                .verifying()) {
            return filterBatches(cursor);
        } finally {
            matched = null;
            publishCounts();
            counters.filterNanos().addAndGet(clock.nowNanos() - startNanos);
        }
    }

    /** Threads that counted each record in the view's counters would slow each other down. */
    private void publishCounts() {
        for (RecordFilter.Verdict verdict : RecordFilter.Verdict.values()) {
            counters.count(verdict, verdictCounts[verdict.ordinal()]);
        }
        Arrays.fill(verdictCounts, 0);
    }

    private Stop filterBatches(LogCursor cursor) throws CorruptRecordException {
        while (cursor.nextBatch()) {
            RecordBatch batch = cursor.batch();
            if (cursor.isVisible()) {
                Stop stop = filterRecords(cursor);
                if (stop != null) {
                    return stop;
                }
            }
            output.skipTo(batch.nextOffset(), batch.leaderEpoch());
            position = cursor.position() + batch.sizeBytes();
            counters.scannedBytes().addAndGet(batch.sizeBytes());
            if (clock.nowNanos() >= pauseNanos) {
                return Stop.TIME_SLICE_OVER;
            }
        }
        return Stop.END_OF_SLICE;
    }

    /** Returns null if it has reached the end of the batch. */
    private @Nullable Stop filterRecords(LogCursor cursor) throws CorruptRecordException {
        RecordBatch batch = cursor.batch();
        long openedNanos = clock.nowNanos();
        long from = output.cursor();
        boolean first = true;
        while (cursor.nextInBatch()) {
            RecordReader reader = cursor.record();
            long nowNanos = clock.nowNanos();
            if (first && from > batch.baseOffset()) {
                pauseNanos = Math.max(pauseNanos, nowNanos + WORK_PER_RESUME * (nowNanos - openedNanos));
            }
            Stop stop = !first && nowNanos >= pauseNanos ? Stop.TIME_SLICE_OVER : filterRecord(batch, reader);
            first = false;
            if (stop == Stop.RESPONSE_FULL || (stop != null && !flush())) {
                return Stop.RESPONSE_FULL;
            }
            if (stop != null) {
                if (reader.offset() > batch.baseOffset()) {
                    output.skipTo(reader.offset(), batch.leaderEpoch());
                }
                return stop;
            }
        }
        return flush() ? null : Stop.RESPONSE_FULL;
    }

    /** Returns null if the record has been handled. */
    private @Nullable Stop filterRecord(RecordBatch batch, RecordReader reader) throws CorruptRecordException {
        ViewProgram program = input.program();

        ScannedRecord record = ScannedRecord.of(input.partition(), reader);
        ScannedRecord tested = program.filterInput(record);
        if (program.filtersPayloads() && lacksSchema(tested)) {
            return Stop.SCHEMA_MISSING;
        }
        DecodedRecord decoded = new DecodedRecord(tested, input.decoder());
        RecordFilter.Verdict verdict = program.test(record, program.filtersPayloads() ? decoded : tested, clock);
        boolean matches = verdict == RecordFilter.Verdict.ACCEPTED;
        if (matches || program.needsTombstone(record)) {
            HiddenFields mask = program.mask();
            ScannedRecord masked = record.retaining(mask.masksKey(), matches && mask.masksValue());
            if (program.masksPayloads() && lacksSchema(masked)) {
                return Stop.SCHEMA_MISSING;
            }
            if (!canAppend(reader.offset()) && !flush()) {
                return Stop.RESPONSE_FULL;
            }
            append(
                    batch,
                    reader,
                    matches,
                    masked.hasSamePayloadsAs(tested) ? decoded : new DecodedRecord(masked, input.decoder()));
        }
        verdictCounts[verdict.ordinal()]++;
        return null;
    }

    private void append(RecordBatch batch, RecordReader reader, boolean matches, DecodedRecord toMask) {
        HiddenFields mask = input.program().mask();
        MatchedRecords records = matched == null ? new MatchedRecords(batch, reader.offset()) : matched;
        matched = records;
        if (!matches) {
            records.addTombstone(reader, toMask, mask);
        } else if (mask.isEmpty()) {
            records.add(reader);
        } else {
            records.addMasked(reader, toMask, mask);
            input.program().findings().onMasked(toMask);
        }
    }

    private boolean lacksSchema(ScannedRecord record) {
        missingSchemas = input.decoder().missingFor(record.key(), record.value(), record.headers());
        return !missingSchemas.isEmpty();
    }

    private boolean canAppend(long offset) {
        return matched == null
                || (matched.sizeBytes() < MAX_MATCHED_BYTES
                        && (!input.denseBatches() || matched.nextOffset() == offset));
    }

    /** Moves the matched records to the output. Returns false if they do not fit; the next fetch then finds them again. */
    private boolean flush() throws CorruptRecordException {
        MatchedRecords records = matched;
        matched = null;
        return records == null || output.tryAdd(records.build());
    }
}

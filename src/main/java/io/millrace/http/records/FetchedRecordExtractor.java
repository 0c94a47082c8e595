package io.millrace.http.records;

import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.TransactionState;
import io.millrace.http.cluster.TransactionStates;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RepeatedHeaders;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the records from one partition's fetched batches. It skips records before the fetch offset, control records
 * and, for read_committed, records of aborted transactions. Confined to its caller.
 */
public final class FetchedRecordExtractor {
    private static final int MAX_ABRIDGED_HEADERS = 100;

    private final String topic;
    private final int partition;
    private final LogCursor cursor;
    private @Nullable RecordBudget budget;
    private LongConsumer onTooManyHeaders = this::rejectAsTooLarge;
    private @Nullable UnaryOperator<List<RecordHeader>> abridge;
    private @Nullable RepeatedHeaders repeated;

    /**
     * Starts at {@code offset}.
     *
     * @param found lists aborted transactions only for read_committed
     */
    public FetchedRecordExtractor(String topic, int partition, long offset, InMemoryFetchResult found) {
        this.topic = topic;
        this.partition = partition;
        this.cursor = found.cursor(offset);
    }

    /** See {@link LogCursor#admitting}. */
    public FetchedRecordExtractor admitting(IntPredicate sizeBytes) {
        cursor.admitting(sizeBytes);
        return this;
    }

    /** Makes {@link #forEach} throw {@link RequestRejectedException} at a record for which the budget has no heap. */
    public FetchedRecordExtractor within(RecordBudget heap) {
        budget = heap;
        return admitting(sizeBytes -> {
            if (!heap.tryDecompress(sizeBytes)) {
                throw new RequestRejectedException(heap.notDecompressedError(sizeBytes, partition, nextOffset()));
            }
            return true;
        });
    }

    /** Makes {@link #forEach} report the offset of a record with too many headers to decode, and continue instead of throwing. */
    public FetchedRecordExtractor onTooManyHeaders(LongConsumer offsets) {
        onTooManyHeaders = offsets;
        return this;
    }

    /** Makes {@link #forEach} pass a record with too many headers without its key and value, and with a selection of its last headers. */
    public FetchedRecordExtractor abridging(UnaryOperator<List<RecordHeader>> selection) {
        abridge = selection;
        return this;
    }

    /** Makes the records of {@link #forEach} share the headers that they repeat. */
    public FetchedRecordExtractor sharingHeaders() {
        repeated = new RepeatedHeaders();
        return this;
    }

    private void rejectAsTooLarge(long offset) {
        throw new RequestRejectedException(RecordBudget.tooLargeError(partition, offset));
    }

    /** Returns the state of the record that {@link #forEach} is passing. */
    public TransactionState stateIn(TransactionStates states) {
        return states.at(cursor.batch(), cursor.record().offset());
    }

    /** Returns the offset after the last record examined. */
    public long nextOffset() {
        return cursor.nextOffset();
    }

    /** Passes records to {@code take} in order until it returns false. The declined record is not consumed. Call once. */
    public void forEach(Predicate<OutgoingRecord> take) {
        try (cursor) {
            while (cursor.next()) {
                RecordReader record = cursor.record();
                OutgoingRecord copy;
                if (record.headerCount() <= RecordReader.MAX_DECODED_HEADERS) {
                    List<RecordHeader> headers = repeated == null ? record.copyHeaders() : record.copyHeaders(repeated);
                    copy = copy(record, record.key(), record.value(), headers);
                } else if (abridge != null) {
                    copy = copy(record, null, null, abridge.apply(record.lastHeaders(MAX_ABRIDGED_HEADERS)));
                } else {
                    onTooManyHeaders.accept(record.offset());
                    continue;
                }
                if (budget != null && !budget.tryWrite(copy)) {
                    throw new RequestRejectedException(HttpMemory.exhaustedError());
                }
                if (!take.test(copy)) {
                    return;
                }
            }
        } catch (CorruptRecordException corrupt) {
            throw unreadable(corrupt);
        }
    }

    /** Like {@link #forEach}, but passes only the offsets. */
    public void forEachOffset(LongPredicate take) {
        try (cursor) {
            while (cursor.next()) {
                if (!take.test(cursor.record().offset())) {
                    return;
                }
            }
        } catch (CorruptRecordException corrupt) {
            throw unreadable(corrupt);
        }
    }

    private RequestRejectedException unreadable(CorruptRecordException corrupt) {
        return new RequestRejectedException(
                ProblemCode.BROKER_ERROR,
                "Failed to read the batch at offset " + nextOffset() + " of " + topic + "-" + partition + ": "
                        + corrupt.getMessage());
    }

    private OutgoingRecord copy(
            RecordReader record, @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        return new OutgoingRecord(
                topic, partition, record.offset(), record.timestampMs(), copy(key), copy(value), List.copyOf(headers));
    }

    /** The reader's views are valid only until the next record, and compressed batches reuse their buffer. */
    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer view) {
        if (view == null) {
            return null;
        }
        byte[] bytes = new byte[view.remaining()];
        view.get(view.position(), bytes);
        return ByteBuffer.wrap(bytes);
    }
}

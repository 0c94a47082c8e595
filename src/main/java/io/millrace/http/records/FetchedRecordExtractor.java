package io.millrace.http.records;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.log.record.AbortedProducers;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the records from one partition's fetched batches. It skips records before the fetch offset, control records
 * and, for read_committed, records of aborted transactions. Confined to its caller.
 */
public final class FetchedRecordExtractor {
    private final String topic;
    private final int partition;
    private final InMemoryFetchResult found;
    private final AbortedProducers aborted;
    private long nextOffset;

    /**
     * Starts at {@code offset}.
     *
     * @param found lists aborted transactions only for read_committed
     */
    public FetchedRecordExtractor(String topic, int partition, long offset, InMemoryFetchResult found) {
        this.topic = topic;
        this.partition = partition;
        this.found = found;
        this.nextOffset = offset;
        this.aborted = new AbortedProducers(found.aborted());
    }

    /** Returns the offset after the last record examined. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Passes records to {@code take} in order until it returns false. The declined record is not consumed. */
    public void forEach(Predicate<OutgoingRecord> take) {
        ByteBuffer bytes = found.batches().duplicate();
        int position = 0;
        try {
            while (bytes.limit() - position >= RecordBatch.HEADER_BYTES) {
                RecordBatch batch = new RecordBatch().wrap(bytes, position);
                int sizeBytes = batch.sizeBytes();
                if (sizeBytes < RecordBatch.HEADER_BYTES || position + sizeBytes > bytes.limit()) {
                    return; // The batch was truncated by the read limit, and the next read returns it.
                }
                if (!extractBatch(batch, take)) {
                    return;
                }
                nextOffset = Math.max(nextOffset, batch.lastOffset() + 1);
                position += sizeBytes;
            }
        } catch (CorruptRecordException corrupt) {
            throw new RequestRejectedException(
                    ProblemCode.BROKER_ERROR,
                    "Failed to read the batch at offset " + nextOffset + " of " + topic + "-" + partition + ": "
                            + corrupt.getMessage());
        }
    }

    private boolean extractBatch(RecordBatch batch, Predicate<OutgoingRecord> take) throws CorruptRecordException {
        if (aborted.shouldSkip(batch)) {
            return true;
        }
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                if (reader.offset() < nextOffset) {
                    continue;
                }
                OutgoingRecord record = new OutgoingRecord(
                        topic,
                        partition,
                        reader.offset(),
                        reader.timestampMs(),
                        copy(reader.key()),
                        copy(reader.value()),
                        reader.headers());
                if (!take.test(record)) {
                    return false;
                }
                nextOffset = reader.offset() + 1;
            }
        }
        return true;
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

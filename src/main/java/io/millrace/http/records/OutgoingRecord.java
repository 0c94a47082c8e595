package io.millrace.http.records;

import io.millrace.coordinator.HeapSizes;
import io.millrace.filter.CandidateRecord;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fetched record with its topic, partition and offset. Immutable by convention: the buffers' positions and contents
 * are never changed.
 */
public record OutgoingRecord(
        String topic,
        int partition,
        long offset,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers)
        implements CandidateRecord {
    /** Even a header with an empty name and value has objects. */
    private static final long MIN_HEADER_BYTES = 44;

    /** Returns the heap that the key, the value and the headers take. */
    public long sizeBytes() {
        long bytes = sizeOf(key) + sizeOf(value);
        for (RecordHeader header : headers) {
            bytes += Math.max(MIN_HEADER_BYTES, HeapSizes.of(header.key())) + sizeOf(header.value());
        }
        return bytes;
    }

    private static long sizeOf(@Nullable ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }
}

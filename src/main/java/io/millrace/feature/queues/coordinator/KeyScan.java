package io.millrace.feature.queues.coordinator;

import io.millrace.log.record.RecordKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys in a range of the log. Immutable.
 *
 * @param endOffset the first offset after the range
 * @param records all deliverable records of the range, in order
 * @param skipped the transaction markers and aborted records. The other offsets were compacted or filtered out
 */
public record KeyScan(long firstOffset, long endOffset, List<KeyedOffset> records, List<AcquireRequest.Batch> skipped) {
    public KeyScan(long firstOffset, long endOffset, List<KeyedOffset> records) {
        this(firstOffset, endOffset, records, List.of());
    }

    /** The offset of a record and its key, if it has one. */
    public record KeyedOffset(long offset, @Nullable RecordKey key) {}
}

package io.millrace.feature.views;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.Payloads;
import io.millrace.filter.RecordFilter;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current record of a reader, as filters see it. Valid until the reader moves.
 *
 * @param headers decoded in advance, because a filter cannot report that they are corrupt
 */
record ScannedRecord(
        int partition,
        long offset,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers)
        implements CandidateRecord {
    private static final int FIELD_OVERHEAD_BYTES = 80;

    static ScannedRecord of(int partition, RecordReader reader) throws CorruptRecordException {
        return new ScannedRecord(
                partition, reader.offset(), reader.timestampMs(), reader.key(), reader.value(), reader.headers());
    }

    /** Leaves out the payloads that are not needed, so that neither their schemas nor their sizes matter. */
    ScannedRecord retaining(boolean withKey, boolean withValue) {
        return new ScannedRecord(
                partition, offset, timestampMs, withKey ? key : null, withValue ? value : null, headers);
    }

    /** Returns the record with only the payloads that a filter reads. */
    ScannedRecord inputFor(RecordFilter filter) {
        return retaining(
                filter.inputs().contains(RecordFilter.Input.KEY),
                filter.inputs().contains(RecordFilter.Input.VALUE));
    }

    /** Compares two results of {@link #retaining} for the same record. */
    boolean hasSamePayloadsAs(ScannedRecord other) {
        return (key == null) == (other.key == null) && (value == null) == (other.value == null);
    }

    /** Returns a copy that stays valid. */
    ScannedRecord copy() {
        return new ScannedRecord(
                partition,
                offset,
                timestampMs,
                copy(key),
                copy(value),
                headers.stream()
                        .map(header -> new RecordHeader(header.key(), copy(header.value())))
                        .toList());
    }

    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : ByteBuffer.wrap(Payloads.bytes(bytes));
    }

    /** Estimates the heap that a {@link #copy} takes. */
    int heapBytes() {
        return heapBytes(key)
                + heapBytes(value)
                + headers.stream()
                        .mapToInt(header -> header.key().length() + heapBytes(header.value()))
                        .sum();
    }

    private static int heapBytes(@Nullable ByteBuffer bytes) {
        return FIELD_OVERHEAD_BYTES + (bytes == null ? 0 : bytes.remaining());
    }
}

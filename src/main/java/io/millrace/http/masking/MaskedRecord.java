package io.millrace.http.masking;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.FieldHistory;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record with its hidden fields masked. It gives no access to the original record. Confined like the underlying
 * record.
 */
final class MaskedRecord implements CandidateRecord {
    private final int partition;
    private final long offset;
    private final long timestampMs;
    private final @Nullable ByteBuffer key;
    private final @Nullable ByteBuffer value;
    private final List<RecordHeader> headers;
    private final FieldHistory keyHistory;
    private final FieldHistory valueHistory;

    MaskedRecord(DecodedRecord record, HiddenFields hidden) {
        this.partition = record.partition();
        this.offset = record.offset();
        this.timestampMs = record.timestampMs();
        this.key = hidden.key(record.decodedKey());
        this.value = hidden.value(record.decodedValue());
        this.keyHistory = record.keyHistory();
        this.valueHistory = record.valueHistory();
        this.headers = hidden.headers(record.headers());
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long timestampMs() {
        return timestampMs;
    }

    @Override
    public @Nullable ByteBuffer key() {
        return key;
    }

    @Override
    public @Nullable ByteBuffer value() {
        return value;
    }

    @Override
    public List<RecordHeader> headers() {
        return headers;
    }

    @Override
    public FieldHistory keyHistory() {
        return keyHistory;
    }

    @Override
    public FieldHistory valueHistory() {
        return valueHistory;
    }
}

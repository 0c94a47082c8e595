package io.millrace.feature.views;

import io.millrace.filter.Payloads;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.masking.HiddenFields;
import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects matching records of one batch into a new batch, in which they keep their offsets. Confined to one task. */
final class MatchedRecords {
    /** Compression gains little below this size, and setting up a codec is expensive. */
    private static final int MIN_COMPRESSED_BYTES = 1 << 10;

    private static final String KEY_SCHEMA_HEADER = "__key_schema_id";
    private static final String VALUE_SCHEMA_HEADER = "__value_schema_id";

    private final RecordBatch source;
    private final RecordBatchBuilder builder;
    private boolean rewritten;
    private long nextOffset;

    MatchedRecords(RecordBatch source, long firstOffset) {
        int sequence = source.baseSequence() == RecordBatch.NO_SEQUENCE
                ? RecordBatch.NO_SEQUENCE
                : RecordBatch.addSequence(source.baseSequence(), (int) (firstOffset - source.baseOffset()));
        this.source = source;
        this.builder = RecordBatchBuilder.uncompressed()
                .copyHeaderFrom(source)
                .offsets(firstOffset, firstOffset)
                .producer(source.producerId(), source.producerEpoch(), sequence);
    }

    void add(RecordReader record) {
        builder.append(record);
        nextOffset = record.offset() + 1;
    }

    /** A key or value with masked fields becomes JSON, and loses the header that names its schema. */
    void addMasked(RecordReader record, DecodedRecord decoded, HiddenFields mask) {
        addRewritten(
                record,
                decoded,
                mask,
                mask.masksValue() ? mask.value(decoded.decodedValue()) : record.value(),
                header -> !(mask.masksValue() && header.equals(VALUE_SCHEMA_HEADER)));
    }

    /** Adds only the key of a record that does not match, and the header that is needed to deserialize the key. */
    void addTombstone(RecordReader record, DecodedRecord decoded, HiddenFields mask) {
        addRewritten(record, decoded, mask, null, KEY_SCHEMA_HEADER::equals);
    }

    private void addRewritten(
            RecordReader record,
            DecodedRecord decoded,
            HiddenFields mask,
            @Nullable ByteBuffer value,
            Predicate<String> keptHeaders) {
        builder.append(
                record,
                mask.masksKey() ? mask.key(decoded.decodedKey()) : record.key(),
                value,
                mask.headers(decoded.headers()).stream()
                        .filter(header -> keptHeaders.test(header.key()))
                        .filter(header -> !(mask.masksKey() && header.key().equals(KEY_SCHEMA_HEADER)))
                        .toList());
        rewritten = true;
        nextOffset = record.offset() + 1;
    }

    /** The offset after the last record. */
    long nextOffset() {
        return nextOffset;
    }

    /** The size without compression. */
    int sizeBytes() {
        return builder.sizeBytes();
    }

    /** Returns the batch, compressed like its source. A batch that matched as a whole is not compressed again. */
    ByteBuffer build() throws CorruptRecordException {
        if (!rewritten && builder.recordCount() == source.lastOffsetDelta() + 1) {
            return ByteBuffer.wrap(Payloads.bytes(source.bytes()));
        }
        ByteBuffer plain = builder.build();
        Compression codec = Compression.ofId(source.compressionId()).orElseThrow();
        if (codec == Compression.NONE || plain.remaining() < MIN_COMPRESSED_BYTES) {
            return ByteBuffer.wrap(Payloads.bytes(plain));
        }
        RecordBatch batch = new RecordBatch().wrap(plain, 0);
        try (RecordBatchBuilder compressed = new RecordBatchBuilder(codec, Compression.DEFAULT_LEVEL);
                RecordReader records = RecordReader.open(batch)) {
            compressed.copyHeaderFrom(batch);
            while (records.next()) {
                compressed.append(records);
            }
            return ByteBuffer.wrap(Payloads.bytes(compressed.build()));
        }
    }
}

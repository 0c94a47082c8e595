package io.millrace.log.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.fuzz.FuzzTarget;
import io.millrace.log.record.RecordBatchValidator.RecordCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's consumer must be able to read every batch that the validator accepts, and must see the same records as our reader.
 *
 * <p>An input is one byte of options and a batch, whose length and CRC are corrected.
 */
class RecordBatchFuzzTest extends FuzzTarget {
    /** These bits hold the ID of the topic's codec. An unknown ID keeps the producer's. */
    private static final int KEEP_CODEC = 0x07;

    private static final int COMPACTED = 0x08;
    private static final int LOG_APPEND_TIME = 0x10;

    /** The input holds plain records, which are compressed here, so that mutations get past the codec. */
    private static final int COMPRESS = 0x20;

    private static final int MAX_BYTES = 64 << 10;

    /** An LZ4 block can have 4 MB, and the buffer grows to that in steps. */
    private static final long FIXED_ALLOCATION_BYTES = 12 << 20;

    private static final long NOW_MS = 1_700_000_000_000L;

    private record Content(
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {}

    @Override
    protected List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Compression codec : Compression.values()) {
            seeds.add(input(KEEP_CODEC, batch(codec)));
            seeds.add(input(codec.id() | COMPACTED | LOG_APPEND_TIME, batch(Compression.LZ4)));
            ByteBuffer plain = batch(Compression.NONE).putShort(RecordBatch.ATTRIBUTES_AT, (short) codec.id());
            seeds.add(input(KEEP_CODEC | COMPRESS, plain));
        }
        return seeds;
    }

    private static ByteBuffer batch(Compression codec) {
        return new RecordBatchBuilder(codec, Compression.DEFAULT_LEVEL)
                .producer(7, (short) 1, 0)
                .append(NOW_MS, text("key"), text("value value value value value"))
                .append(
                        NOW_MS - 1,
                        text(""),
                        null,
                        List.of(new RecordHeader("a", text("b")), new RecordHeader("", null)))
                .build();
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static byte[] input(int options, ByteBuffer batch) {
        return ByteBuffer.allocate(1 + batch.remaining())
                .put((byte) options)
                .put(batch)
                .array();
    }

    @Override
    protected boolean check(byte[] input) throws Exception {
        if (input.length <= RecordBatch.HEADER_BYTES) {
            return false;
        }
        byte[] sent = wellFramed(input);
        RecordBatchValidator.Rules rules = new RecordBatchValidator.Rules(
                MAX_BYTES,
                (input[0] & COMPACTED) != 0,
                (input[0] & LOG_APPEND_TIME) != 0,
                Long.MAX_VALUE,
                3_600_000,
                Compression.ofId(input[0] & KEEP_CODEC),
                Compression.DEFAULT_LEVEL,
                MAX_BYTES,
                true,
                RecordCheck.NONE);

        Outcome<ByteBuffer> outcome = allocatingAtMost(
                FIXED_ALLOCATION_BYTES + 1_024L * sent.length,
                () -> new RecordBatchValidator().validateClient(ByteBuffer.wrap(sent.clone()), rules, NOW_MS));

        if (!(outcome instanceof Outcome.Done<ByteBuffer> done)) {
            return false;
        }
        RecordBatch stored = new RecordBatch().wrap(done.value(), done.value().position());
        List<Content> records = readWithKafka(done.value());
        assertThat(read(stored)).isEqualTo(records).hasSize(stored.recordCount());
        assertThat(records.get(records.size() - 1).offset()).isEqualTo(stored.lastOffset());
        for (Content record : records) {
            assertThat(record.timestampMs()).isLessThanOrEqualTo(stored.maxTimestampMs());
            assertThat(record.timestampMs()).isLessThanOrEqualTo(NOW_MS + rules.timestampAfterMaxMs());
        }
        assertThat(new RecordBatchValidator().validateReplicated(done.value())).isInstanceOf(Outcome.Done.class);
        return true;
    }

    private static byte[] wellFramed(byte[] input) throws IOException {
        int recordsAt = 1 + RecordBatch.HEADER_BYTES;
        Optional<Compression> codec = (input[0] & COMPRESS) == 0
                ? Optional.empty()
                : Compression.ofId(
                        new RecordBatch().wrap(ByteBuffer.wrap(input), 1).compressionId());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(input, 1, RecordBatch.HEADER_BYTES);
        try (OutputStream records = codec.orElse(Compression.NONE).compress(bytes, Compression.DEFAULT_LEVEL)) {
            records.write(input, recordsAt, input.length - recordsAt);
        }
        ByteBuffer batch = ByteBuffer.wrap(bytes.toByteArray());
        batch.putInt(RecordBatch.LENGTH_AT, batch.limit() - RecordBatch.LOG_OVERHEAD_BYTES);
        return batch.putInt(RecordBatch.CRC_AT, new RecordBatch().wrap(batch, 0).computeCrc())
                .array();
    }

    private static List<Content> readWithKafka(ByteBuffer bytes) {
        List<Content> records = new ArrayList<>();
        for (MutableRecordBatch batch :
                MemoryRecords.readableRecords(bytes.slice()).batches()) {
            batch.ensureValid();
            for (Record record : batch) {
                List<RecordHeader> headers = Arrays.stream(record.headers())
                        .map(header -> new RecordHeader(
                                header.key(), header.value() == null ? null : ByteBuffer.wrap(header.value())))
                        .toList();
                records.add(new Content(record.offset(), record.timestamp(), record.key(), record.value(), headers));
            }
        }
        return records;
    }

    private static List<Content> read(RecordBatch batch) throws CorruptRecordException {
        List<Content> records = new ArrayList<>();
        RepeatedHeaders repeated = new RepeatedHeaders();
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                List<RecordHeader> headers = reader.headers().stream()
                        .map(header -> new RecordHeader(header.key(), copy(header.value())))
                        .toList();
                assertThat(reader.copyHeaders(repeated)).isEqualTo(headers);
                records.add(new Content(
                        reader.offset(), reader.timestampMs(), copy(reader.key()), copy(reader.value()), headers));
            }
        }
        return records;
    }

    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer view) {
        return view == null
                ? null
                : ByteBuffer.allocate(view.remaining()).put(view.duplicate()).flip();
    }
}

package io.millrace.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Builds record batches, well-formed or not, and describes fetched ones. */
final class Batches {
    static final List<String> DEFECTS = List.of(
            "crc",
            "truncated",
            "trailing-bytes",
            "two-batches",
            "empty",
            "magic-1",
            "magic-3",
            "count-high",
            "count-low",
            "count-zero",
            "last-delta",
            "base-offset",
            "control",
            "transactional",
            "append-time",
            "codec-7",
            "wrong-codec",
            "max-time-low",
            "max-time-high",
            "record-length",
            "key-length",
            "offset-delta",
            "no-sequence",
            "short-length",
            "leader-epoch");

    private static final int LENGTH = 8;
    private static final int LEADER_EPOCH = 12;
    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int MAX_TIMESTAMP = 35;
    private static final int PRODUCER_ID = 43;
    private static final int COUNT = 57;
    private static final int RECORDS = 61;

    private Batches() {}

    static Compression codec(Step step) {
        return Compression.of(step.any("codec", "none", "none", "none", "gzip", "snappy", "lz4", "zstd"))
                .build();
    }

    /** Records whose timestamps are a day old, and not in order. */
    static SimpleRecord[] records(Session session, Step step, int count) {
        String keys = step.any("keys", "few", "few", "few", "null");
        String time = step.rarely("time", "past", "none", "soon", "future");
        int minute = step.anyInt("minute", 0, 1, 2, 3, 4, 5);
        int size = step.rareInt("size", 10, 0, 300, 5_000);
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) {
            int number = session.next();
            long timestamp = switch (time) {
                case "none" -> -1;
                case "soon" -> session.time(Duration.ofMinutes(50));
                case "future" -> session.time(Duration.ofHours(3));
                default -> session.time(Duration.ofDays(-1).plusHours(minute).plusMillis(number * 7L % 5));
            };
            String key = keys.equals("null") ? null : "k" + (keys.equals("few") ? number % 4 : number);
            String value = number % 5 == 0 && keys.equals("few") ? null : number + "v".repeat(size);
            Header[] headers = number % 3 == 0
                    ? new Header[] {new RecordHeader("h", bytes("x")), new RecordHeader("h", null)}
                    : Record.EMPTY_HEADERS;
            records[i] = new SimpleRecord(timestamp, bytes(key), bytes(value), headers);
        }
        return records;
    }

    static MemoryRecords single(long timestamp, String key) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(timestamp, bytes(key), bytes("v")));
    }

    /** Adds a defect to a batch of at least two records. The checksum stays valid, unless it is the defect. */
    static MemoryRecords corrupt(MemoryRecords valid, String defect) {
        int size = valid.sizeInBytes();
        ByteBuffer batch = ByteBuffer.allocate(2 * size).put(valid.buffer()).put(valid.buffer());
        batch.flip().limit(size);
        short attributes = batch.getShort(ATTRIBUTES);
        int count = batch.getInt(COUNT);
        switch (defect) {
            case "crc" -> batch.putInt(CRC, ~batch.getInt(CRC));
            case "truncated" -> batch.limit(size - 3);
            case "trailing-bytes" -> batch.limit(size + 5);
            case "two-batches" -> batch.limit(2 * size);
            case "empty" -> batch.limit(0);
            case "magic-1" -> batch.put(MAGIC, (byte) 1);
            case "magic-3" -> batch.put(MAGIC, (byte) 3);
            case "count-high" -> batch.putInt(COUNT, count + 1).putInt(LAST_OFFSET_DELTA, count);
            case "count-low" -> batch.putInt(COUNT, count - 1).putInt(LAST_OFFSET_DELTA, count - 2);
            case "count-zero" -> batch.putInt(COUNT, 0);
            case "last-delta" -> batch.putInt(LAST_OFFSET_DELTA, count + 3);
            case "base-offset" -> batch.putLong(0, 5);
            case "control" -> batch.putShort(ATTRIBUTES, (short) (attributes | 0x20));
            case "transactional" -> batch.putShort(ATTRIBUTES, (short) (attributes | 0x10));
            case "append-time" -> batch.putShort(ATTRIBUTES, (short) (attributes | 0x08));
            case "codec-7" -> batch.putShort(ATTRIBUTES, (short) (attributes | 7));
            case "wrong-codec" -> batch.putShort(ATTRIBUTES, (short) (attributes ^ 1));
            case "max-time-low" -> batch.putLong(MAX_TIMESTAMP, batch.getLong(MAX_TIMESTAMP) - 1_000);
            case "max-time-high" -> batch.putLong(MAX_TIMESTAMP, batch.getLong(MAX_TIMESTAMP) + 1_000);
            case "record-length" -> batch.put(RECORDS, (byte) (batch.get(RECORDS) + 2));
            case "key-length" -> batch.put(RECORDS + 4, (byte) 120);
            case "offset-delta" -> batch.put(RECORDS + 3, (byte) 4);
            case "no-sequence" -> batch.putLong(PRODUCER_ID, Long.MAX_VALUE);
            case "short-length" -> batch.putInt(LENGTH, 20);
            case "leader-epoch" -> batch.putInt(LEADER_EPOCH, 9);
            default -> throw new IllegalArgumentException("Unknown defect: " + defect);
        }
        if (!defect.equals("crc") && batch.limit() == size) {
            CRC32C crc = new CRC32C();
            crc.update(batch.array(), ATTRIBUTES, size - ATTRIBUTES);
            batch.putInt(CRC, (int) crc.getValue());
        }
        return MemoryRecords.readableRecords(batch);
    }

    static String describe(Session session, RecordBatch batch) {
        return "last=%s %s %s max=%s producer=%s/%s/%s%s%s epoch=%s%s"
                .formatted(
                        batch.lastOffset(),
                        batch.compressionType(),
                        batch.timestampType(),
                        session.normalize("timestamp", Long.toString(batch.maxTimestamp())),
                        session.normalize("producerId", Long.toString(batch.producerId())),
                        batch.producerEpoch(),
                        batch.baseSequence(),
                        batch.isTransactional() ? " transactional" : "",
                        batch.isControlBatch() ? " control" : "",
                        session.normalize("leaderEpoch", Integer.toString(batch.partitionLeaderEpoch())),
                        batch.isValid() ? "" : " corrupt");
    }

    static String describe(Session session, RecordBatch batch, Record record) {
        if (batch.isControlBatch()) {
            return ControlRecordType.parse(record.key()).name();
        }
        return "%s=%s at %s %s"
                .formatted(
                        text(record.key()),
                        text(record.value()),
                        session.normalize("timestamp", Long.toString(record.timestamp())),
                        Arrays.stream(record.headers())
                                .map(header -> header.key() + Arrays.toString(header.value()))
                                .toList());
    }

    private static String text(@Nullable ByteBuffer bytes) {
        String text = bytes == null ? "null" : Utils.utf8(bytes);
        return text.length() <= 20 ? text : text.length() + " characters, hash " + text.hashCode();
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }
}

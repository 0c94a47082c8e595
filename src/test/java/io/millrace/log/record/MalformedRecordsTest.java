package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.AppendOutcome;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.testkit.ManualClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches with a valid header and checksum, appended to a topic with the default configs. */
class MalformedRecordsTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    /** Length, attributes, timestamp delta, offset delta, key "k", value "v", and the header "h" without a value. */
    private static final String VALID = "16 00 00 00 026b 0276 02 0268 01";

    private LogManager logs;
    private PartitionLog log;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        logs = LogManager.open(
                BrokerConfig.defaults().with("log.dirs", directory.toString()),
                topic -> TopicConfig.defaults(),
                new ManualClock(NOW_MS));
        log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
    }

    @AfterEach
    void close() throws IOException {
        logs.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "record length too small, 0c 00 00 00 026b 0276 00",
        "record length too large, 20 00 00 00 026b 0276 00",
        "negative record length, 01 00 00 00 026b 0276 00",
        "key exceeds the record, 10 00 00 00 406b 0276 00",
        "wrong offset delta, 10 00 00 0a 026b 0276 00",
        "record length exceeds 32 bits, 9080808010 00 00 00 026b 0276 00",
        "offset delta exceeds 32 bits, 18 00 00 8080808010 026b 0276 00",
        "value length exceeds 32 bits, 18 00 00 00 026b 828080801076 00",
        "header count exceeds 32 bits, 18 00 00 00 026b 0276 8080808010",
        "negative header count, 10 00 00 00 026b 0276 35",
        "missing header, 10 00 00 00 026b 0276 02",
        "null header key, 14 00 00 00 026b 0276 02 01 01",
        "header value exceeds the record, 16 00 00 00 026b 0276 02 0268 08",
        "bytes after the headers, 12 00 00 00 026b 0276 00 00",
        "more records than declared, " + VALID + VALID,
        "fewer records than declared, ''"
    })
    void rejectsMalformedRecordWithEveryCodec(String fault, String hex) throws IOException {
        for (Compression codec : Compression.values()) {
            assertThat(append(codec, compress(codec, VALID))).isInstanceOf(AppendOutcome.Appended.class);

            assertInvalid(append(codec, compress(codec, hex)), fault + " with " + codec);
        }
    }

    @Test
    void readsStoredVarintThatExceeds32BitsAsTheJavaConsumerDoes() throws Exception {
        ByteBuffer stored = batch(Compression.NONE, compress(Compression.NONE, "18 00 00 00 026b 828080801076 00"));

        try (RecordReader reader = RecordReader.open(new RecordBatch().wrap(stored, 0))) {
            assertThat(reader.next()).isTrue();
            assertThat(reader.value()).isEqualTo(ByteBuffer.wrap(new byte[] {'v'}));
        }
    }

    @Test
    void storesMalformedRecordIfTopicOptsOut() throws IOException {
        log.updateConfig(TopicConfig.defaults().with("record.validation.enable", "false"));

        assertThat(append(Compression.NONE, new byte[9])).isInstanceOf(AppendOutcome.Appended.class);
    }

    @Test
    void rejectsLz4FrameThatIsTruncatedOrChangedAtAnyByte() throws IOException {
        byte[] frame = lz4WithLargeBlocksAndChecksums();

        for (int at = 0; at < frame.length; at++) {
            byte[] changed = frame.clone();
            changed[at] ^= 1;
            assertInvalid(append(Compression.LZ4, changed), "changed at " + at);
            assertInvalid(append(Compression.LZ4, Arrays.copyOf(frame, at)), "truncated at " + at);
        }
    }

    @Test
    void doesNotAllocateTheBlockSizeThatLz4FrameDeclares() throws IOException {
        assertThat(allocatedByAppend(batch(Compression.LZ4, lz4WithLargeBlocksAndChecksums())))
                .isLessThan(100_000);
    }

    @Test
    void allocatesNothingPerRecord() throws IOException {
        int records = 50_000;
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed();
        for (int index = 0; index < records; index++) {
            builder.append(NOW_MS, null, ByteBuffer.allocate(1));
        }

        assertThat(allocatedByAppend(builder.build())).isLessThan(records);
    }

    private long allocatedByAppend(ByteBuffer batch) throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) { // The first appends load classes.
            ByteBuffer copy = LogFixture.direct(batch.duplicate());
            long before = threads.getCurrentThreadAllocatedBytes();
            AppendOutcome outcome = log.append(copy, 0, AppendOrigin.CLIENT);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
        }
        return least;
    }

    private static void assertInvalid(AppendOutcome outcome, String description) {
        assertThat(outcome)
                .as(description)
                .isInstanceOfSatisfying(
                        AppendOutcome.Rejected.class,
                        rejected ->
                                assertThat(rejected.error().reason()).isEqualTo(OperationError.Reason.INVALID_RECORD));
    }

    private AppendOutcome append(Compression codec, byte[] body) throws IOException {
        return log.append(batch(codec, body), 0, AppendOrigin.CLIENT);
    }

    private static byte[] lz4WithLargeBlocksAndChecksums() throws IOException {
        byte[] record = compress(Compression.NONE, VALID);
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (OutputStream out = new LZ4FrameOutputStream(
                frame,
                BLOCKSIZE.SIZE_4MB,
                record.length,
                Bits.BLOCK_INDEPENDENCE,
                Bits.BLOCK_CHECKSUM,
                Bits.CONTENT_SIZE,
                Bits.CONTENT_CHECKSUM)) {
            out.write(record);
        }
        return frame.toByteArray();
    }

    private static byte[] compress(Compression codec, String hex) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (OutputStream out = codec.compress(body, Compression.DEFAULT_LEVEL)) {
            out.write(HexFormat.of().parseHex(hex.replace(" ", "")));
        }
        return body.toByteArray();
    }

    /** Returns a batch that declares one record. */
    private static ByteBuffer batch(Compression codec, byte[] body) {
        ByteBuffer header = new RecordBatchBuilder(codec, Compression.DEFAULT_LEVEL)
                .append(NOW_MS, null, null)
                .build()
                .limit(RecordBatch.HEADER_BYTES);
        ByteBuffer batch = ByteBuffer.allocateDirect(RecordBatch.HEADER_BYTES + body.length)
                .put(header)
                .put(body)
                .flip();
        batch.putInt(Long.BYTES, batch.limit() - Long.BYTES - Integer.BYTES);
        return batch.putInt(RecordBatch.CRC_AT, new RecordBatch().wrap(batch, 0).computeCrc());
    }
}

package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.log.directory.DuplicateLogs;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.FileOpener;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.segment.SegmentFile;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** One log in a directory of its own, with what a test does to it all the time. */
public final class LogFixture implements AutoCloseable {
    public static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    static final TopicId TOPIC_ID = new TopicId(1, 2);
    public static final int PAGE_BYTES = 4096;
    public static final long START_MS = 1_700_000_000_000L;

    public final ManualClock clock = new ManualClock(START_MS);
    private Path directory;
    private final Opening opening;
    private TopicConfig config;
    private LogManager manager;
    private PartitionLog log;

    public LogFixture(Path directory, TopicConfig config) throws IOException {
        this(directory, config, FileOpener.SYSTEM);
    }

    LogFixture(Path directory, TopicConfig config, FileOpener opener) throws IOException {
        this(directory, config, (broker, topics, time) -> LogManager.open(broker, topics, time, opener));
    }

    LogFixture(Path directory, TopicConfig config, HeapBudget heap) throws IOException {
        this(
                directory,
                config,
                (broker, topics, time) -> LogManager.open(
                        broker,
                        topics,
                        time,
                        heap,
                        Optional.empty(),
                        Map.of(),
                        DuplicateLogs.Preference.LATEST_RECORDS));
    }

    private LogFixture(Path directory, TopicConfig config, Opening opening) throws IOException {
        this.directory = directory;
        this.config = config;
        this.opening = opening;
        open();
    }

    private interface Opening {
        LogManager open(BrokerConfig broker, Function<String, TopicConfig> topics, ManualClock time) throws IOException;
    }

    private void open() throws IOException {
        BrokerConfig broker = BrokerConfig.defaults().with("log.dirs", directory.toString());
        manager = opening.open(broker, topic -> config, clock);
        log = manager.create(PARTITION, TOPIC_ID, config);
    }

    public PartitionLog log() {
        return log;
    }

    public LogManager manager() {
        return manager;
    }

    public Path partitionDirectory() {
        return directory.resolve(PARTITION.toString());
    }

    void config(TopicConfig changed) {
        config = changed;
        log.updateConfig(changed);
    }

    /** Stops as a clean stop does and starts again. */
    public void restart() throws IOException {
        restart(partition -> {});
    }

    /** Stops as a clean stop does and starts again on what {@code damage} leaves of it. */
    public void restart(Damage damage) throws IOException {
        manager.close();
        damage.to(partitionDirectory());
        open();
    }

    /** Starts again on what a kill at this moment leaves behind, on a copy that {@code damage} may change first. */
    public void crash(Path copy, Damage damage) throws IOException {
        copyTree(directory, copy);
        damage.to(copy.resolve(PARTITION.toString()));
        manager.close();
        directory = copy;
        open();
    }

    public interface Damage {
        void to(Path partitionDirectory) throws IOException;
    }

    public static void copyTree(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else if (!file.getFileName().toString().equals(".lock")) {
                    Files.copy(file, target);
                }
            }
        }
    }

    /** A client's batch of {@code count} records of about {@code valueBytes} bytes each. */
    public ByteBuffer batch(int count, int valueBytes) {
        return batch(count, valueBytes, clock.nowMs());
    }

    public static ByteBuffer batch(int count, int valueBytes, long timestampMs) {
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed().baseOffset(0);
        for (int i = 0; i < count; i++) {
            builder.append(timestampMs, bytes("k" + i), ByteBuffer.wrap(new byte[valueBytes]));
        }
        return direct(builder.build());
    }

    /** An idempotent producer's batch. */
    public ByteBuffer producerBatch(long producerId, int epoch, int sequence, int count) {
        RecordBatchBuilder builder =
                RecordBatchBuilder.uncompressed().baseOffset(0).producer(producerId, (short) epoch, sequence);
        for (int i = 0; i < count; i++) {
            builder.append(clock.nowMs(), bytes("k" + i), bytes("v" + i));
        }
        return direct(builder.build());
    }

    public static ByteBuffer direct(ByteBuffer bytes) {
        return ByteBuffer.allocateDirect(bytes.remaining()).put(bytes).flip();
    }

    public static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    public AppendOutcome.Appended append(int count) throws IOException {
        return append(batch(count, 20));
    }

    public AppendOutcome.Appended append(ByteBuffer batch) throws IOException {
        AppendOutcome outcome = log.append(batch, 0, AppendOrigin.CLIENT);
        assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
        return (AppendOutcome.Appended) outcome;
    }

    public void flush() throws IOException {
        FlushTicket ticket = log.prepareFlush();
        ticket.fsync();
        log.onFlushed(ticket);
    }

    /** Adds at least {@code sizeBytes} of zeros after the log end, as earlier versions did. Only a crash may follow. */
    public static void preallocate(PartitionLog log, int sizeBytes) throws IOException {
        SegmentFile records = log.components().state().segments().active().records();
        int end = (records.sizeBytes() + sizeBytes + 2 * PAGE_BYTES) & -PAGE_BYTES;
        records.rewrite(ByteBuffer.allocate(end - records.sizeBytes()), records.sizeBytes());
    }

    /** First and last offset of each batch from {@code offset} to the log end, after checking every checksum. */
    public List<String> batchesFrom(long offset) throws IOException {
        return batchesFrom(log, offset);
    }

    public static List<String> batchesFrom(PartitionLog log, long offset) throws IOException {
        List<String> found = new ArrayList<>();
        readFrom(log, offset, batch -> found.add(batch.baseOffset() + "-" + batch.lastOffset()));
        return found;
    }

    /** Largest timestamp of the batch of each offset. */
    static List<Long> timestampsOf(PartitionLog log) throws IOException {
        List<Long> found = new ArrayList<>();
        readFrom(
                log,
                0,
                batch -> found.addAll(Collections.nCopies(batch.lastOffsetDelta() + 1, batch.maxTimestampMs())));
        return found;
    }

    private static void readFrom(PartitionLog log, long offset, Consumer<RecordBatch> each) throws IOException {
        long next = offset;
        while (next < log.logEnd().offset()) {
            try (RecordSlice slice = slice(log, next, 1 << 20)) {
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
                while (bytes.hasRemaining()) {
                    slice.read(bytes, bytes.position());
                }
                assertThat(bytes.limit()).as("bytes at offset %d", next).isPositive();
                RecordBatch batch = new RecordBatch();
                for (int at = 0; at + 12 <= bytes.limit(); at += batch.sizeBytes()) {
                    batch.wrap(bytes, at);
                    if (at + batch.sizeBytes() > bytes.limit()) {
                        break;
                    }
                    assertThat(batch.crcIsValid()).isTrue();
                    each.accept(batch);
                    next = batch.nextOffset();
                }
            }
        }
    }

    /** First and last offset of the batch that a reader of {@code offset} gets, after checking its checksum. */
    String firstBatch(long offset) throws IOException {
        try (RecordSlice slice = slice(offset, 1)) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(bytes, 0);
            RecordBatch batch = new RecordBatch().wrap(bytes.flip(), 0);
            assertThat(batch.crcIsValid()).isTrue();
            return batch.baseOffset() + "-" + batch.lastOffset();
        }
    }

    RecordSlice slice(long offset, int maxBytes) throws IOException {
        return slice(log, offset, maxBytes);
    }

    private static RecordSlice slice(PartitionLog log, long offset, int maxBytes) throws IOException {
        Outcome<RecordSlice> outcome = log.read(offset, maxBytes, log.logEnd(), true);
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return outcome.orElseThrow();
    }

    public List<String> files() throws IOException {
        try (var files = Files.list(partitionDirectory())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public void close() throws IOException {
        manager.close();
    }
}

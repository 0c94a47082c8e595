package io.millrace.log;

import static io.millrace.log.LogFixture.PARTITION;
import static io.millrace.log.LogFixture.START_MS;
import static io.millrace.log.LogFixture.TOPIC_ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.Outcome;
import io.millrace.common.SystemClock;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.Pacer;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.Mounts;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.log.checkpoint.Checkpoints;
import io.millrace.log.checkpoint.RecoveryBacklog;
import io.millrace.log.compaction.CleaningPolicy;
import io.millrace.log.compaction.LogCleaner;
import io.millrace.log.file.DeletionQueue;
import io.millrace.log.file.DirectoryFsyncs;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.SetAsideLogs;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.producer.ProducerMemory;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.recovery.LogLoader;
import io.millrace.log.wal.WalRecovery;
import io.millrace.log.wal.WriteAheadLogs;
import io.millrace.simulation.disk.MemoryFileSystem;
import io.millrace.simulation.disk.SimulatedDisk;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;

/**
 * A small log in memory, for interleaving tests. Every batch but the first of a segment has an index entry.
 *
 * <pre>
 * segment    0             2             4 (active)
 * offset     0        1    2       3     4   5   6
 * key        aborted  a    marker  b     a   b   c
 * timestamp  0        1    2       9     4   5   6    (after START_MS)
 * </pre>
 */
final class RacingLog {
    private static final TopicConfig CONFIG = TopicConfig.defaults()
            .with("cleanup.policy", "compact,delete")
            .with("min.cleanable.dirty.ratio", "0")
            .with("index.interval.bytes", "1");
    private static final long PRODUCER = 7;

    private final SimulatedDisk disk = new SimulatedDisk();
    final ManualClock clock = new ManualClock(START_MS + 10);
    final Path root = new MemoryFileSystem(Map.of("/disk", disk), clock).getPath("/disk");
    private final Path directory = root.resolve(PARTITION.toString());
    private final int maxOpenFiles;
    private LogEnvironment environment;
    private PartitionLog log;
    private final List<LogCleaner.Cleaned> cleaned = new ArrayList<>();

    /** An upper bound that a fetch took from a snapshot before the race: offset 6, in segment 4. */
    final LogPosition bound;

    RacingLog(int maxOpenFiles) throws IOException {
        this.maxOpenFiles = maxOpenFiles;
        environment = newEnvironment();
        log = LogLoader.create(environment, PARTITION, TOPIC_ID, directory, CONFIG);
        append(transactional(0).append(START_MS, LogFixture.bytes("aborted"), LogFixture.bytes("v")));
        append("a", 1);
        roll();
        append(transactional(RecordBatch.NO_SEQUENCE)
                .control()
                .append(START_MS + 2, new ControlRecord(ControlRecord.Type.ABORT, 1)));
        append("b", 9);
        roll();
        append("a", 4);
        append("b", 5);
        bound = log.logEnd();
        append("c", 6);
        flush();
    }

    private LogEnvironment newEnvironment() {
        return new LogEnvironment(
                clock,
                new OpenFiles(FileOpener.SYSTEM, maxOpenFiles),
                new ProducerMemory(HeapBudget.ofThisJvm().account(HeapUse.PRODUCERS)),
                HeapBudget.ofThisJvm().account(HeapUse.PARTITIONS),
                new DeletionQueue(clock),
                new SetAsideLogs(clock, new OpenFiles(FileOpener.SYSTEM, maxOpenFiles)),
                new RecoveryBacklog(),
                new Checkpoints(),
                new WriteAheadLogs(),
                new DirectoryFsyncs(),
                new Mounts(),
                new BackgroundBudget(clock),
                Integer.MAX_VALUE);
    }

    PartitionLog log() {
        return log;
    }

    LogEnvironment environment() {
        return environment;
    }

    private static RecordBatchBuilder transactional(int sequence) {
        return RecordBatchBuilder.uncompressed()
                .producer(PRODUCER, (short) 0, sequence)
                .transactional();
    }

    void append(String key, int timestamp) throws IOException {
        append(RecordBatchBuilder.uncompressed()
                .append(START_MS + timestamp, LogFixture.bytes(key), LogFixture.bytes("v")));
    }

    private void append(RecordBatchBuilder builder) throws IOException {
        ByteBuffer batch = builder.build();
        AppendOrigin origin =
                new RecordBatch().wrap(batch, 0).isControl() ? AppendOrigin.COORDINATOR : AppendOrigin.VERIFIED_CLIENT;
        assertThat(log.appendDeferred(batch, 0, origin)).isInstanceOf(AppendOutcome.Appended.class);
    }

    void roll() throws IOException {
        log.components().roller().rollNow();
    }

    void flush() throws IOException {
        WalFixture.flush(log);
        log.onHighWatermark(log.logEnd().offset());
    }

    /** Leaves the sealed segments unopened and unchecked. The first has lost its time index. */
    void restart() throws IOException {
        log.close();
        Files.delete(LogFiles.of(directory, 0, LogFiles.TIME_INDEX));
        load(new LogLoader.Checkpoints(log.logEnd().offset(), 0, true, false, false));
    }

    private void load(LogLoader.Checkpoints checkpoints) throws IOException {
        environment = newEnvironment();
        log = new LogLoader(environment).load(PARTITION, directory, CONFIG, checkpoints);
    }

    /** Loses everything that was not fsynced, and recovers. */
    void losePower() throws IOException {
        disk.losePower(new Random() {
            @Override
            public int nextInt(int bound) {
                return bound - 1;
            }
        });
        OpenFiles files = OpenFiles.unlimited(FileOpener.SYSTEM);
        new WalRecovery(List.of(root), files, new SetAsideLogs(SystemClock.INSTANCE, files)).recover(root, true);
        load(new LogLoader.Checkpoints(0, log.logStartOffset(), false, false, false));
    }

    /** Runs retention for the segments below the log start offset. */
    void deleteSegments() throws IOException {
        assertThat(log.trimmer().applyRetention(log.logEnd().offset())).isPositive();
    }

    /** Rolls, and compacts all sealed segments into one, which {@link #installCompacted} swaps in. */
    void compact() throws Exception {
        append("c", 7);
        roll();
        flush();
        log.setFullyReplicatedOffset(log.logEnd().offset());
        LogCleaner.Pass pass = new LogCleaner(4_096, () -> false)
                .begin(CleaningPolicy.plan(log, OptionalLong.empty(), log.logEnd(), clock.nowMs())
                        .orElseThrow());
        while (pass.hasNext()) {
            cleaned.add(pass.next());
        }
    }

    void installCompacted() throws IOException {
        for (LogCleaner.Cleaned group : cleaned) {
            assertThat(LogCleaner.install(log, group)).isTrue();
        }
    }

    void removeDeletedFiles() {
        clock.advanceMs(CONFIG.fileDeleteDelayMs() + 1);
        environment.deletions().drain(path -> Pacer.NONE);
    }

    /** Returns the offsets that one read_committed fetch shows to its consumer, or the error. */
    String fetch(long offset, LogPosition upperBound) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Outcome<RecordSlice> outcome = log.read(offset, 1 << 20, upperBound, true);
            if (outcome instanceof Outcome.Refused<RecordSlice> refused) {
                return refused.error().reason().name();
            }
            try (RecordSlice slice = outcome.orElseThrow()) {
                List<AbortedTransaction> aborted = log.abortedTransactions(offset, slice, upperBound.offset());
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
                slice.read(bytes, 0);
                return visibleOffsets(bytes.flip(), aborted, upperBound);
            } catch (SegmentDeletedException deleted) {
                if (attempt == 5) { // As in FetchPass.
                    throw deleted;
                }
            }
        }
    }

    private static String visibleOffsets(ByteBuffer bytes, List<AbortedTransaction> aborted, LogPosition upperBound) {
        StringBuilder offsets = new StringBuilder("offsets");
        RecordBatch batch = new RecordBatch();
        for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
            assertThat(batch.wrap(bytes, at).crcIsValid()).isTrue();
            assertThat(batch.lastOffset()).as("an offset below the bound").isLessThan(upperBound.offset());
            if (!batch.isControl() && batch.recordCount() > 0 && (!batch.isTransactional() || aborted.isEmpty())) {
                offsets.append(' ').append(batch.baseOffset());
            }
        }
        return offsets.toString();
    }
}

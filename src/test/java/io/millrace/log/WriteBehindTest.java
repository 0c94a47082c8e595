package io.millrace.log;

import static io.millrace.log.WalFixture.append;
import static io.millrace.log.WalFixture.flush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicPartition;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordSlice;
import io.millrace.testkit.Await;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with record 1 in its segment, and record 2 flushed but only in memory and in the write-ahead log. */
class WriteBehindTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int MEMORY_BYTES = 256 << 10;

    private WalFixture fixture;
    private PartitionLog log;
    private Path segment;

    @BeforeEach
    void writeTwoRecords(@TempDir Path home) throws IOException {
        fixture = new WalFixture(home);
        log = fixture.create(PARTITION);
        log.updateConfig(log.config().with("segment.bytes", "100000000"));
        segment = LogFiles.of(log.directory(), 0, LogFiles.RECORDS);
        write(1);
        assertThat(write(2)).isTrue();
        assertThat(segment).hasSize(log.sizeBytes() / 2);
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    private boolean write(long timestamp) throws IOException {
        append(log, 0, 100, timestamp);
        return flush(log);
    }

    private long usedMemoryBytes() {
        return fixture.manager().writeAheadLogs().stream()
                .mapToLong(wal -> wal.tails().usedBytes())
                .sum();
    }

    private void letASecondPass() {
        fixture.clock.advanceMs(1_000);
        fixture.maintain();
    }

    private List<Long> recordsAfterKill() throws IOException {
        fixture.kill();
        return LogFixture.timestampsOf(fixture.log(PARTITION));
    }

    @Test
    void writesTheSegmentAndReleasesTheMemoryAfterASecond() {
        letASecondPass();

        assertThat(segment).hasSize(log.sizeBytes());
        assertThat(usedMemoryBytes()).isZero();
    }

    @Test
    void aShortFileIsNotCorruption() throws IOException {
        log.corruption().checkFiles();

        assertThat(log.corruption().first()).isEmpty();
    }

    @Test
    void aKillLosesOnlyADeferredAppendThatWasNotFlushed() throws IOException {
        append(log, 0, 100, 3);
        log.append(LogFixture.batch(1, 100, 4), 0, AppendOrigin.CLIENT);
        append(log, 0, 100, 5);

        assertThat(recordsAfterKill()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void anAppendThatIsNotDeferredStillUsesTheWal() throws IOException {
        log.append(LogFixture.batch(1, 100, 3), 0, AppendOrigin.CLIENT);

        assertThat(flush(log)).isTrue();
    }

    @Test
    void withoutFlushBeforeAckNothingIsAcknowledgedFromMemory() throws IOException {
        append(log, 0, 100, 3);
        log.updateConfig(log.config().with("flush.before.ack", "false"));
        assertThat(log.acknowledgesAfterFlush()).isTrue();

        append(log, 0, 100, 4);

        assertThat(log.acknowledgesAfterFlush()).isFalse();
        assertThat(recordsAfterKill()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void aSliceHoldsNoMemoryAndIsSentFromTheFileOnlyOnceItIsThere() throws IOException {
        try (RecordSlice slice = log.read(0, 1 << 20, log.logEnd(), true).orElseThrow()) {
            ByteBuffer before = RecordSlice.copyOf(slice);
            assertThat(slice.mayKeepOpen()).isFalse();

            letASecondPass();

            assertThat(usedMemoryBytes()).isZero();
            assertThat(slice.mayKeepOpen()).isTrue();
            assertThat(RecordSlice.copyOf(slice))
                    .isEqualTo(before)
                    .isEqualTo(ByteBuffer.wrap(Files.readAllBytes(segment)));
        }
    }

    @Test
    void appendsFlushesAndReadsContinueWhileTheSegmentIsBlocked() throws Exception {
        Semaphore gate = new Semaphore(0);
        fixture.disk.beforeWrite = path -> {
            if (path.equals(segment)) {
                gate.acquireUninterruptibly();
            }
        };
        Thread background = new Thread(this::letASecondPass);
        background.start();
        try {
            Await.until("the write blocks", gate::hasQueuedThreads);

            assertThat(write(3)).isTrue();

            assertThat(LogFixture.timestampsOf(log)).containsExactly(1L, 2L, 3L);
        } finally {
            gate.release(1_000);
            background.join();
        }
    }

    @Test
    void aFullDiskKeepsFlushedRecordsAndRejectsNewOnes() throws IOException {
        fixture.disk.freeBytes = 10;
        fixture.clock.advanceMs(301_000);
        fixture.maintain();

        assertThatThrownBy(() -> append(log, 0, 100, 3)).hasMessageContaining("No space left");

        assertThatThrownBy(log::probeDisk).hasMessageContaining("No space left");
        assertThat(LogFixture.timestampsOf(log)).containsExactly(1L, 2L);
        assertThat(WalFixture.walFiles(WalFixture.logDirectory(log))).hasSize(1);
        fixture.disk.freeBytes = Long.MAX_VALUE;
        write(4);
        assertThat(recordsAfterKill()).containsExactly(1L, 2L, 4L);
    }

    @Test
    void theOwnerWritesWhenTheMemoryIsFull() throws IOException {
        for (int timestamp = 3; timestamp <= 100; timestamp++) {
            append(log, 0, 9_000, timestamp);
            log.prepareFlush(); // Never completes, so the pages stay in use.
            assertThat(usedMemoryBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
        }

        assertThat(Files.size(segment)).isGreaterThanOrEqualTo(log.sizeBytes() - MEMORY_BYTES);
        assertThat(LogFixture.timestampsOf(log))
                .isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
    }

    @Test
    void aDeletedLogReleasesItsMemory() throws IOException {
        TestFiles.deleteLog(fixture.manager(), PARTITION);

        assertThat(usedMemoryBytes()).isZero();
    }

    @Test
    void aLogThatIsSetAsideHasAllRecords() throws IOException {
        long sizeBytes = log.sizeBytes();

        log.components().closeForRename();

        assertThat(segment).hasSize(sizeBytes);
    }

    @Test
    void aShutdownFailsIfRecordsRemainOnlyInTheWal() throws IOException {
        fixture.disk.freeBytes = 10;

        assertThatThrownBy(fixture::close)
                .hasMessageContainingAll(
                        "only in the write-ahead log",
                        WalFixture.logDirectory(log).toString());

        fixture.disk.freeBytes = Long.MAX_VALUE;
        try (LogManager restarted = fixture.open(fixture.fsyncedCopy(), "0")) {
            assertThat(LogFixture.timestampsOf(restarted.log(PARTITION).orElseThrow()))
                    .containsExactly(1L, 2L);
        }
    }
}

package io.millrace.log;

import static io.millrace.log.WalFixture.append;
import static io.millrace.log.WalFixture.flush;
import static io.millrace.log.WalFixture.logDirectory;
import static io.millrace.log.WalFixture.walFiles;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicPartition;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.StorageException;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.wal.WalEntry;
import io.millrace.log.wal.WalRecovery;
import io.millrace.testkit.LogCapture;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts with record 1 fsynced in its segment, and records 2 and 3 durable only in the write-ahead log. */
class WalRecoveryTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int PAGE = LogFixture.PAGE_BYTES;

    private WalFixture fixture;
    private PartitionLog log;

    @BeforeEach
    void writeThreeRecords(@TempDir Path home) throws IOException {
        fixture = new WalFixture(home);
        log = fixture.create(PARTITION);
        assertThat(write(1)).isFalse();
        assertThat(write(2)).isTrue();
        assertThat(write(3)).isTrue();
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    private boolean write(long timestamp) throws IOException {
        append(log, 0, 100, timestamp);
        return flush(log);
    }

    private List<Long> recordsAfterPowerFailure() throws IOException {
        fixture.losePower();
        return LogFixture.timestampsOf(fixture.log(PARTITION));
    }

    private static String version(Path logDirectory) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(logDirectory.resolve("meta.properties"))) {
            properties.load(reader);
        }
        return properties.getProperty("version");
    }

    private static void flipBit(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void replayRestoresRecordsThatTheSegmentLost() throws IOException {
        Path copy = fixture.fsyncedCopy();
        assertThat(copy.resolve("a/orders-0/00000000000000000000.log")).hasSize(log.sizeBytes() / 3);

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aKeptCopyOfTheLogDoesNotDivertTheReplay() throws IOException {
        Path copy = fixture.fsyncedCopy();
        Files.createDirectory(copy.resolve("a")
                .resolve(LogFiles.directoryName(PARTITION, log.topicId().toString(), LogFiles.KEPT_DIRECTORY)));

        try (LogManager restarted = fixture.open(copy, "0")) {
            assertThat(LogFixture.timestampsOf(restarted.log(PARTITION).orElseThrow()))
                    .containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void replayedRecordsSurviveASecondPowerFailure() throws IOException {
        Path copy = fixture.fsyncedCopy();
        fixture.disk.trackAsFsynced(copy);
        fixture.restartOn(copy);

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aReplayToManySegmentsLogsItsProgress() throws IOException {
        List<WalEntry> entries = new ArrayList<>();
        for (int partition = 1; entries.size() < 500; partition++) {
            PartitionLog other = fixture.create(new TopicPartition("orders", partition));
            append(other, 0, 10, 1);
            flush(other);
            if (logDirectory(other).equals(logDirectory(log))) {
                append(other, 0, 10, 2);
                entries.add(Objects.requireNonNull(other.prepareFlush().walEntry()));
                if (entries.size() % 50 == 0) {
                    entries.get(0).wal().append(entries.subList(entries.size() - 50, entries.size()));
                    fixture.maintain(); // Creates the next file.
                }
            }
        }
        assertThat(entries).allMatch(WalEntry::isDurable);

        try (LogCapture capture = new LogCapture(WalRecovery.class)) {
            fixture.losePower();

            assertThat(capture.messages())
                    .satisfiesExactly(
                            start -> assertThat(start).startsWith("Replaying the write-ahead log in "),
                            progress -> assertThat(progress).isEqualTo("Fsynced 500 of 501 replayed segments"),
                            end -> assertThat(end).startsWith("Replayed ").endsWith(" to 501 segments"));
        }
    }

    @Test
    void aDisabledWalIsStillReplayed() throws IOException {
        Path copy = fixture.fsyncedCopy();

        try (LogManager restarted = fixture.open(copy, "0")) {
            assertThat(LogFixture.timestampsOf(restarted.log(PARTITION).orElseThrow()))
                    .containsExactly(1L, 2L, 3L);
            assertThat(restarted.writeAheadLogs()).isEmpty();
            assertThat(walFiles(copy.resolve("a"))).isEmpty();
        }
    }

    @Test
    void otherProgramsRejectTheDirectoryUntilACleanShutdown() throws IOException {
        assertThat(version(logDirectory(log))).isEqualTo("1-wal");

        fixture.close();

        assertThat(version(logDirectory(log))).isEqualTo("1");
        assertThat(walFiles(logDirectory(log))).isEmpty();
        assertThat(logDirectory(log).resolve(".kafka_cleanshutdown")).exists();
        Path copy = fixture.fsyncedCopy();
        assertThat(copy.resolve("a/orders-0/00000000000000000000.log")).hasSize(log.sizeBytes());
    }

    @Test
    void aTornLastFrameIsIgnored() throws IOException {
        Path copy = fixture.fsyncedCopy();
        flipBit(walFiles(copy.resolve("a")).get(0), 2 * PAGE + 100);

        fixture.restartOn(copy);

        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(1L, 2L);
    }

    @Test
    void aCorruptEarlierFrameStopsTheStartupAndKeepsTheFiles() throws IOException {
        Path copy = fixture.fsyncedCopy();
        Path file = walFiles(copy.resolve("a")).get(0);
        flipBit(file, PAGE + 100);

        assertThatThrownBy(() -> fixture.open(copy, "1048576"))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(file + " is corrupt")
                .hasMessageContaining("move all millrace-wal.* files");
        assertThat(file).exists();
    }

    @Test
    void theLossOfACorruptWalIsRememberedUntilItIsCleared() throws IOException {
        Path copy = fixture.fsyncedCopy();
        Path file = walFiles(copy.resolve("a")).get(0);
        flipBit(file, PAGE + 100);
        assertThatThrownBy(() -> fixture.open(copy, "1048576")).isInstanceOf(StorageException.class);
        Files.write(file, new byte[0]);

        fixture.open(copy, "0").close();
        fixture.restartOn(copy);

        assertThat(fixture.manager().directoriesWithLostWal()).containsExactly(copy.resolve("a"));
        fixture.manager().clearLostWals();
        assertThat(fixture.manager().directoriesWithLostWal()).isEmpty();
    }

    @Test
    void aWalThatWasRemovedByHandCountsAsLost() throws IOException {
        Path copy = fixture.fsyncedCopy();
        for (Path file : walFiles(copy.resolve("a"))) {
            Files.delete(file);
        }

        fixture.restartOn(copy);

        assertThat(fixture.manager().directoriesWithLostWal()).containsExactly(copy.resolve("a"));
    }

    @Test
    void aReplayedWalDoesNotCountAsLost() throws IOException {
        fixture.losePower();

        assertThat(fixture.manager().directoriesWithLostWal()).isEmpty();
    }

    @Test
    void theMarkIsRemovedEvenIfNoFileCanBeCreated() throws IOException {
        Files.createDirectories(logDirectory(log).resolve("meta.properties.tmp/occupied"));

        fixture.close();

        assertThat(version(logDirectory(log))).isEqualTo("1");
    }

    @Test
    void aFrameIsPaddedWithZeros() throws IOException {
        append(log, 0, 3000, 4);
        assertThat(flush(log)).isTrue();
        assertThat(write(5)).isTrue();

        byte[] wal = Files.readAllBytes(walFiles(logDirectory(log)).get(0));
        int frameBytes = ByteBuffer.wrap(wal).getInt(4 * PAGE + 4);
        assertThat(frameBytes).isBetween(100, 500);
        assertThat(Arrays.copyOfRange(wal, 4 * PAGE + frameBytes, 5 * PAGE)).containsOnly(0);
    }

    @Test
    void aCompactedLogDoesNotRollUntilAFailedFsyncIsRepaired() throws IOException {
        log.updateConfig(log.config().with("cleanup.policy", "compact"));
        append(log, 0, 100, 4);
        fixture.disk.forceFailsOf = ".log";
        assertThatThrownBy(() -> log.prepareFlush().fsync()).isInstanceOf(IOException.class);
        fixture.disk.forceFailsOf = "none";

        assertThatThrownBy(() -> log.components().roller().rollNow()).hasMessageContaining("until a flush succeeds");
        flush(log);
        append(log, 0, 100, 5);
        log.components().roller().rollNow();

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aMovedLogStillAllowsGaps() throws IOException {
        log.components().state().gaps().allowGaps();

        fixture.move(log);

        assertThat(log.components().state().gaps().gapsAllowed()).isTrue();
    }

    @Test
    void truncatedRecordsDoNotReturn() throws IOException {
        log.truncation().truncateTo(1, TestFiles.BY_LEADER);
        write(4);

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 4L);
    }

    @Test
    void aFlushThatWasInFlightDuringATruncationWritesNoEntry() throws IOException {
        append(log, 0, 100, 4);
        FlushTicket inFlight = log.prepareFlush();
        log.truncation().truncateTo(3, TestFiles.BY_LEADER);
        append(log, 0, 100, 5);

        assertThat(WalFixture.complete(log, inFlight)).isFalse();
    }

    @Test
    void aRecreatedReplicaDoesNotGetTheOldRecords() throws IOException {
        TestFiles.deleteLog(fixture.manager(), PARTITION);
        log = fixture.create(PARTITION);
        write(4);

        assertThat(recordsAfterPowerFailure()).containsExactly(4L);
    }

    @Test
    void aLogThatMovesBackDoesNotGetTheRecordsThatItTruncatedElsewhere() throws IOException {
        fixture.move(log);
        log.truncation().truncateTo(1, TestFiles.BY_LEADER);
        write(4);
        fixture.move(log);

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 4L);
    }

    @Test
    void aCompactedSegmentIsNotOverwritten() throws Exception {
        log.components().roller().rollNow();
        write(4);
        CleanedSegment cleaned = log.swap().begin(log.swap().cleanable(log.logEnd()));
        ByteBuffer kept = LogFixture.batch(1, 100, 3);
        cleaned.append(kept.putLong(0, 2).putInt(12, 0));
        cleaned.finish();
        assertThat(log.swap().replace(cleaned, 0)).isTrue();

        assertThat(recordsAfterPowerFailure()).containsExactly(3L, 4L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aPowerFailureAfterARollLeavesNoGap(String cleanupPolicy) throws IOException {
        log.updateConfig(log.config().with("cleanup.policy", cleanupPolicy));
        append(log, 0, 100, 4);
        log.components().roller().rollNow();

        List<Long> records = recordsAfterPowerFailure();

        assertThat(records).startsWith(1L, 2L, 3L).hasSize(cleanupPolicy.equals("compact") ? 4 : 3);
        assertThat(fixture.log(PARTITION).logEnd().offset()).isEqualTo(records.size());
    }

    @Test
    void aGapAfterARollDoesNotHideTheLostEndOfTheSealedSegment() throws IOException {
        append(log, 0, 100, 4);
        log.components().roller().rollNow();

        log.append(LogFixture.batch(1, 100, 5).putLong(0, 9).putInt(12, 0), 0, AppendOrigin.REPLICATION);

        assertThat(recordsAfterPowerFailure()).startsWith(1L, 2L, 3L, 4L);
    }

    @Test
    void aFullWalFallsBackToTheSegmentAndCanStillRevoke() throws IOException {
        long timestamp = 4;
        while (write(timestamp)) {
            timestamp++;
        }
        assertThat(timestamp).isEqualTo(17); // One file of 15 frames.

        log.truncation().truncateTo(1, TestFiles.BY_LEADER);
        write(100);

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 100L);
    }

    @Test
    void theWalWrapsAroundWithinItsSize() throws IOException {
        int walFlushes = 0;
        for (long timestamp = 4; timestamp <= 800; timestamp++) {
            walFlushes += write(timestamp) ? 1 : 0;
            fixture.maintain();
        }

        assertThat(walFlushes).isGreaterThan(780);
        assertThat(walFiles(logDirectory(log))).hasSize(16);
        assertThat(recordsAfterPowerFailure())
                .isEqualTo(LongStream.rangeClosed(1, 800).boxed().toList());
    }

    @Test
    void maintenanceDuringAWriteKeepsTheWal() throws IOException {
        fixture.maintain(); // Adds the spare file.
        fixture.disk.beforeForce = fixture::maintain;
        assertThat(write(4)).isTrue();
        fixture.disk.beforeForce = () -> {};

        assertThat(write(5)).isTrue();
    }

    @Test
    void anIdleWalIsDeleted() throws IOException {
        fixture.clock.advanceMs(301_000);
        fixture.maintain();

        assertThat(walFiles(logDirectory(log))).isEmpty();
        assertThat(version(logDirectory(log))).isEqualTo("1");
        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aFailedWalWriteFallsBackToTheSegment() throws IOException {
        fixture.disk.forceFailsOf = "millrace-wal.0";
        assertThat(write(4)).isFalse();
        fixture.disk.forceFailsOf = "none";
        fixture.maintain();
        assertThat(walFiles(logDirectory(log))).isEmpty();

        fixture.clock.advanceMs(11_000);
        fixture.maintain();

        assertThat(write(5)).isTrue();
        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aFailedSegmentFsyncKeepsTheWal() throws IOException {
        fixture.disk.forceFailsOf = ".log";
        fixture.clock.advanceMs(301_000);
        fixture.maintain();

        assertThat(walFiles(logDirectory(log))).isNotEmpty();
        Path copy = fixture.fsyncedCopy();
        fixture.disk.forceFailsOf = "none";
        fixture.restartOn(copy);
        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(1L, 2L, 3L);
    }

    @Test
    void pagesThatAFailedFsyncDroppedAreRewrittenBeforeTheWalIsDeleted() throws IOException {
        fixture.disk.forceFailsOf = ".log";
        fixture.clock.advanceMs(301_000);
        fixture.maintain();
        fixture.disk.forceFailsOf = "none";
        fixture.clock.advanceMs(11_000);

        fixture.maintain();

        assertThat(walFiles(logDirectory(log))).isEmpty();
        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void severalAppendsShareAnEntry() throws IOException {
        append(log, 0, 100, 4);
        append(log, 0, 300, 5);
        FlushTicket inFlight = log.prepareFlush();
        append(log, 0, 100, 6);
        append(log, 0, 9_000, 7);
        append(log, 0, 100, 8);
        assertThat(WalFixture.complete(log, inFlight)).isTrue();
        assertThat(flush(log)).isTrue();

        assertThat(recordsAfterPowerFailure()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
    }

    @Test
    void aLargeFlushFsyncsItsSegment() throws IOException {
        log.updateConfig(log.config().with("segment.bytes", "1000000"));
        append(log, 0, 100_000, 4);

        assertThat(flush(log)).isFalse();
        assertThat(write(5)).isTrue();
    }
}

package io.millrace.log;

import static io.millrace.log.WalFixture.append;
import static io.millrace.log.WalFixture.flush;
import static io.millrace.log.WalFixture.walFiles;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.log.checkpoint.MissingRecordsMarker;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files change between a crash and the next start. Record 1 is fsynced in its segment, and records 2 and 3 only in the WAL. */
class WalReplayTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String SEGMENT = "00000000000000000000.log";

    private final Path elsewhere;
    private final WalFixture fixture;
    private final PartitionLog log;
    private final Path crashed;

    WalReplayTest(@TempDir Path home) throws IOException {
        elsewhere = home.resolve("elsewhere");
        fixture = new WalFixture(home);
        log = fixture.create(PARTITION);
        write(log, 0, 1, 2, 3);
        crashed = fixture.fsyncedCopy();
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @Test
    void followsALogThatWasMovedToAnotherDirectory() throws IOException {
        Files.move(crashed.resolve("a/orders-0"), crashed.resolve("b/orders-0"));

        fixture.restartOn(crashed);

        assertRecords(1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void keepsTheEntriesOfAnAbsentLogUntilItReturns(String directory) throws IOException {
        Files.move(crashed.resolve("a/orders-0"), elsewhere);
        fixture.restartOn(crashed);
        fixture.create(PARTITION);
        fixture.restartOn(crashed);
        assertSetAside(2);
        fixture.manager().close();
        TestFiles.removeTree(crashed.resolve("a/orders-0"));
        Files.move(elsewhere, crashed.resolve(directory).resolve("orders-0"));

        fixture.startOn(crashed);

        assertRecords(1L, 2L, 3L);
    }

    @Test
    void keepsTheEntriesOfAnAbsentSegmentAndReportsTheLoss() throws IOException {
        Files.delete(crashed.resolve("a/orders-0").resolve(SEGMENT));

        fixture.restartOn(crashed);

        assertSetAside(2);
        assertThat(MissingRecordsMarker.read(crashed.resolve("a/orders-0"))).hasValue(1);
    }

    @Test
    void doesNotAppendToALogThatContinuedInALaterEpoch() throws IOException {
        Files.move(crashed.resolve("a/orders-0"), elsewhere);
        fixture.restartOn(crashed);
        write(fixture.create(PARTITION), 7, 10);

        fixture.restartOn(crashed);

        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(10L);
        assertSetAside(2);
    }

    @Test
    void doesNotOverwriteACompactedSegmentWithAStaleWal() throws Exception {
        log.components().roller().rollNow();
        write(log, 0, 4);
        CleanedSegment cleaned = log.swap().begin(log.swap().cleanable(log.logEnd()));
        cleaned.append(LogFixture.batch(1, 100, 3).putLong(0, 2).putInt(12, 0));
        cleaned.finish();
        assertThat(log.swap().replace(cleaned, 0)).isTrue();

        restartWithStaleWal();

        assertRecords(3L, 4L);
    }

    @Test
    void doesNotOverwriteOtherRecordsWithAStaleWal() throws IOException {
        log.truncation().truncateTo(1, TestFiles.BY_LEADER);
        write(log, 0, 4, 5);

        restartWithStaleWal();

        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(1L, 4L, 5L);
        assertSetAside(2);
    }

    @Test
    void repairsCorruptBytesThatAnEntryCovers() throws IOException {
        byte[] garbage = new byte[100];
        Arrays.fill(garbage, (byte) 7);
        Files.write(crashed.resolve("a/orders-0").resolve(SEGMENT), garbage, StandardOpenOption.APPEND);

        fixture.restartOn(crashed);

        assertRecords(1L, 2L, 3L);
    }

    @Test
    void doesNotReplayRecordsThatWereTruncatedAfterAMove() throws IOException {
        fixture.move(log);
        log.truncation().truncateTo(1, TestFiles.BY_LEADER);

        fixture.kill();

        assertRecords(1L);
    }

    @Test
    void setsNothingAsideForADeletedLog() throws IOException {
        TestFiles.deleteLog(fixture.manager(), PARTITION);
        fixture.clock.advanceMs(61_000);
        fixture.manager().deleteExpiredFiles();

        fixture.kill();

        assertThat(fixture.manager().setAsideLogs()).isEmpty();
    }

    @Test
    void ignoresTheCleanShutdownMarkerOfAnEarlierCopy() throws IOException {
        Files.createFile(crashed.resolve("a/.kafka_cleanshutdown"));
        Files.createFile(crashed.resolve("b/.kafka_cleanshutdown"));

        fixture.restartOn(crashed);

        assertThat(fixture.manager().stoppedCleanly()).isFalse();
    }

    @Test
    void keepsTruncatedEntriesThatWereSetAside() throws IOException {
        Files.move(crashed.resolve("a/orders-0"), elsewhere);
        fixture.restartOn(crashed);
        fixture.manager().close();
        Files.move(elsewhere, crashed.resolve("a/orders-0"));
        Path entries = crashed.resolve("a/orders-0.1-stray/00000000000000000001.log");
        byte[] whole = Files.readAllBytes(entries);
        Files.write(entries, Arrays.copyOf(whole, whole.length - 1));

        fixture.startOn(crashed);

        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(1L, 2L);
        assertThat(entries).exists();
    }

    private void restartWithStaleWal() throws IOException {
        fixture.manager().close();
        Path stopped = fixture.fsyncedCopy();
        for (Path file : walFiles(crashed.resolve("a"))) {
            Files.copy(file, stopped.resolve("a").resolve(file.getFileName()));
        }
        fixture.startOn(stopped);
    }

    private static void write(PartitionLog log, int leaderEpoch, long... timestamps) throws IOException {
        for (long timestamp : timestamps) {
            append(log, leaderEpoch, 100, timestamp);
            flush(log);
        }
    }

    private void assertRecords(Long... timestamps) throws IOException {
        assertThat(LogFixture.timestampsOf(fixture.log(PARTITION))).containsExactly(timestamps);
        assertThat(fixture.manager().setAsideLogs()).isEmpty();
    }

    private void assertSetAside(int records) throws IOException {
        assertThat(fixture.manager().setAsideLogs()).hasSize(1);
        assertThat(fixture.manager().setAsideLogs().get(0).sizeBytes())
                .isEqualTo((long) records * LogFixture.batch(1, 100, 1).remaining());
    }
}

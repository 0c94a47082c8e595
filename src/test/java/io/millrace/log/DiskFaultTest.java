package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.ControlRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskFaultTest {
    private final FailingDisk disk = new FailingDisk();
    private LogFixture fixture;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        fixture = new LogFixture(
                directory,
                TopicConfig.defaults().with("segment.bytes", "20000").with("index.interval.bytes", "300"),
                disk);
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @Test
    void aHalfWrittenBatchIsNeverReadableAndTheNextOneTakesItsPlace() throws IOException {
        fixture.append(3);
        LogPosition end = fixture.log().logEnd();
        disk.freeBytes = 40;

        assertThatThrownBy(() -> fixture.append(2)).isInstanceOf(IOException.class);

        assertThat(fixture.log().logEnd()).isEqualTo(end);
        assertThat(fixture.batchesFrom(0)).containsExactly("0-2");
        disk.freeBytes = Long.MAX_VALUE;
        assertThat(fixture.append(1).baseOffset()).isEqualTo(3);
        assertThat(fixture.batchesFrom(0)).containsExactly("0-2", "3-3");
    }

    @Test
    void aFailedAppendTeachesTheProducerStatesNothing() throws IOException {
        disk.freeBytes = 0;
        assertThatThrownBy(() -> fixture.append(fixture.producerBatch(7, 0, 0, 3)))
                .isInstanceOf(IOException.class);
        disk.freeBytes = Long.MAX_VALUE;

        AppendOutcome.Appended retried = fixture.append(fixture.producerBatch(7, 0, 0, 3));

        assertThat(retried.baseOffset()).isZero();
    }

    @Test
    void aHalfWriteIsGoneAfterACleanRestart() throws IOException {
        fixture.append(3);
        disk.freeBytes = 40;
        assertThatThrownBy(() -> fixture.append(2)).isInstanceOf(IOException.class);
        disk.freeBytes = Long.MAX_VALUE;

        fixture.restart();

        assertThat(fixture.batchesFrom(0)).containsExactly("0-2");
    }

    @Test
    void unflushedBytesAreWrittenAgainAfterAFailedForce() throws IOException {
        fixture.append(3);
        fixture.flush();
        LogPosition flushed = fixture.log().flushedEnd();
        fixture.append(3);
        disk.forceFails = true;
        assertThatThrownBy(fixture::flush).isInstanceOf(IOException.class);
        assertThat(fixture.log().flushedEnd()).isEqualTo(flushed);
        disk.forceFails = false;
        int writesBefore = disk.writes;

        fixture.flush();

        assertThat(disk.writes).isGreaterThan(writesBefore);
        assertThat(fixture.log().flushedEnd()).isEqualTo(fixture.log().logEnd());
        assertThat(fixture.batchesFrom(0)).containsExactly("0-2", "3-5");
    }

    @Test
    void aFlushWithoutNewBatchesDoesNotTouchTheDisk() throws IOException {
        fixture.append(3);
        fixture.flush();
        int forcesBefore = disk.forces;

        fixture.flush();

        assertThat(disk.forces).isEqualTo(forcesBefore);
    }

    @Test
    void aFlushForcesAbortedTransactionsOnce() throws IOException {
        fixture.log().append(TransactionTwin.records(1, (short) 0, 0, 1), 0, AppendOrigin.VERIFIED_CLIENT);
        fixture.log()
                .append(
                        TransactionTwin.marker(1, (short) 1, ControlRecord.Type.ABORT, 0),
                        0,
                        AppendOrigin.BUMPED_MARKER);
        fixture.flush();
        int forcesBefore = disk.forces;

        fixture.append(3);
        fixture.flush();

        assertThat(fixture.log().abortedTransactions(0, 5)).hasSize(1);
        assertThat(disk.forces).isEqualTo(forcesBefore + 1);
    }

    @Test
    void aBatchIsOneWrite() throws IOException {
        int writesBefore = disk.writes;

        fixture.append(100);

        assertThat(disk.writes).isEqualTo(writesBefore + 1);
    }

    /** Linux calls the second force a success, with nothing on the disk. */
    @ParameterizedTest
    @ValueSource(strings = {"00.txnindex", "leader-epoch-checkpoint", "00.index", "00.timeindex"})
    void whatBelongsToTheRecordsIsWrittenAgainAfterAFailedForce(String name, @TempDir Path home) throws IOException {
        PartitionLog log = fixture.log();
        while (log.segmentCount() < 2) {
            fixture.append(100);
        }
        log.append(TransactionTwin.records(7, (short) 0, 0, 3), 0, AppendOrigin.VERIFIED_CLIENT);
        log.append(TransactionTwin.marker(7, (short) 0, ControlRecord.Type.ABORT, 0), 0, AppendOrigin.COORDINATOR);
        log.beginLeaderEpoch(1); // The first epoch of a log needs no fsync.
        disk.forceFailsOf = name;
        assertThatThrownBy(fixture::flush).isInstanceOf(IOException.class);
        disk.forceFailsOf = "none";

        fixture.flush();

        Path copy = home.resolve("copy");
        LogFixture.copyTree(fixture.partitionDirectory(), copy);
        disk.losePower(fixture.partitionDirectory(), copy);
        for (Path file : filesOf(fixture.partitionDirectory(), name)) {
            assertThat(copy.resolve(file.getFileName())).hasSameBinaryContentAs(file);
            assertThat(file).isNotEmptyFile();
        }
    }

    private static List<Path> filesOf(Path directory, String name) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(name)).toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }
}

package io.millrace.log;

import static io.millrace.log.LogFixture.PARTITION;
import static io.millrace.log.LogFixture.START_MS;
import static io.millrace.log.LogFixture.TOPIC_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.directory.DirectoryHistory;
import io.millrace.log.directory.FutureReplica;
import io.millrace.log.directory.LogManager;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.simulation.disk.MemoryFileSystem;
import io.millrace.simulation.disk.SimulatedDisk;
import io.millrace.simulation.disk.SimulatedDisk.Condition;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fails the disk, or cuts the power, at every step of an operation that changes several files. */
class InterruptedIoTest {
    private static final TopicConfig CONFIG =
            TopicConfig.defaults().with("internal.segment.bytes", "1024").with("index.interval.bytes", "1");

    /** A log of ten committed records on the first of two disks, with three records in each segment and leader epoch. */
    private static final class Broker {
        final SimulatedDisk first = new SimulatedDisk();
        final SimulatedDisk second = new SimulatedDisk();
        final ManualClock clock = new ManualClock(START_MS);
        MemoryFileSystem files;
        LogManager logs;
        PartitionLog log;
        TopicConfig topicConfig = CONFIG;
        boolean interrupted;

        Broker() throws IOException {
            start();
            for (int offset = 0; offset < 10; offset++) {
                append(offset / 3, 200);
            }
            log.setHighWatermark(10);
            logs.checkpoint();
        }

        private void start() throws IOException {
            files = new MemoryFileSystem(Map.of("/a", first, "/b", second), clock);
            BrokerConfig config =
                    BrokerConfig.defaults().with("log.dirs", "/a,/b").with("num.recovery.threads.per.data.dir", "0");
            logs = LogManager.open(config.onFileSystem(files), topic -> topicConfig, clock);
            log = logs.create(PARTITION, TOPIC_ID, topicConfig);
        }

        void append(int epoch, int valueBytes) throws IOException {
            assertThat(log.append(LogFixture.batch(1, valueBytes, START_MS), epoch, AppendOrigin.CLIENT))
                    .isInstanceOf(AppendOutcome.Appended.class);
            if (log.components().state().segments().active().records().needsRepair()) {
                assertThatIOException().isThrownBy(log.prepareFlush()::fsync).withMessageContaining("An earlier fsync");
            }
            FlushTicket ticket = log.prepareFlush();
            ticket.fsync();
            log.onFlushed(ticket);
        }

        void disks(Condition condition) {
            first.condition(condition);
            second.condition(condition);
        }

        void restartAfterPowerFailure(int seed) throws IOException {
            files.close();
            first.losePower(new SplittableRandom(seed));
            second.losePower(new SplittableRandom(seed));
            start();
        }

        void cutPower(int seed) throws IOException {
            restartAfterPowerFailure(seed);
            assertThat(log.firstMissing()).isEmpty();
            assertThat(LogFixture.batchesFrom(log, 0))
                    .hasSize((int) log.logEnd().offset());
        }
    }

    private interface Task {
        void run(Broker broker) throws IOException;
    }

    /** Injects the fault at each step in turn. Checks the broker before and after the power cut that follows. */
    private static void atEveryStep(Consumer<Broker> fault, Task operation, Task before, Task after)
            throws IOException {
        for (int step = 0; ; step++) {
            Broker broker = new Broker();
            broker.files.crashAfter(step, () -> {
                broker.interrupted = true;
                fault.accept(broker);
            });
            IOException failure = catchIOException(() -> operation.run(broker));
            broker.files.crashAfter(Integer.MAX_VALUE, () -> {});
            broker.disks(Condition.HEALTHY);
            before.run(broker);
            broker.cutPower(step);
            after.run(broker);
            if (!broker.interrupted) {
                assertThat(failure).isNull();
                return;
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "FAILING_FSYNCS"})
    void aFailedTruncationIsFinishedBeforeTheNextAppend(Condition condition) throws IOException {
        atEveryStep(
                broker -> broker.disks(condition),
                broker -> broker.log.truncation().truncateTo(4, TestFiles.BY_LEADER),
                broker -> {
                    assertThat(broker.log.latestLeaderEpoch()).isEqualTo(1);
                    for (int i = 0; i < 4; i++) {
                        broker.append(7, 150);
                    }
                },
                broker -> {
                    assertThat(broker.log.logEnd().offset()).isEqualTo(8);
                    assertThat(broker.log.epochOf(4)).contains(7);
                    assertThat(broker.log.highWatermark()).isEqualTo(4);
                });
    }

    @Test
    void aCrashDuringATruncationLeavesAPrefixOfTheLog() throws IOException {
        atEveryStep(
                broker -> broker.files.close(),
                broker -> broker.log.truncation().truncateTo(4, TestFiles.BY_LEADER),
                broker -> {},
                broker -> assertThat(broker.log.logEnd().offset()).isBetween(4L, broker.interrupted ? 10L : 4L));
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "FAILING_FSYNCS"})
    void aFailedRollLeavesNoSegmentThatLaterAppendsOverlap(Condition condition) throws IOException {
        atEveryStep(
                broker -> broker.disks(condition),
                broker -> broker.log.components().roller().rollNow(),
                broker -> broker.append(3, 1),
                broker -> assertThat(broker.log.logEnd().offset()).isEqualTo(11));
    }

    @Test
    void aFailedMoveKeepsTheLog() throws IOException {
        atEveryStep(
                broker -> broker.first.condition(Condition.FAILING_FSYNCS),
                broker -> broker.logs.moves().finish(broker.logs.moves().begin(broker.log, broker.files.getPath("/b"))),
                broker -> {
                    for (FutureReplica failed : List.copyOf(broker.logs.moves().all())) {
                        broker.logs.moves().abort(failed);
                    }
                },
                broker -> assertThat(broker.log.logEnd().offset()).isEqualTo(10));
    }

    @Test
    void aHighWatermarkAboveTheRecoveryPointDoesNotOutliveATruncation() throws IOException {
        Broker broker = new Broker();
        broker.log.append(LogFixture.batch(1, 1, START_MS), 3, AppendOrigin.CLIENT);
        broker.log.setHighWatermark(11);
        broker.logs.checkpoint();

        broker.log.truncation().truncateTo(10, TestFiles.BY_LEADER);
        broker.append(4, 1);
        broker.cutPower(0);

        assertThat(broker.log.highWatermark()).isEqualTo(10);
    }

    @Test
    void recoveryNeedsNoDiskSpace() throws IOException {
        Broker broker = new Broker();
        for (int i = 0; i < 5; i++) {
            broker.append(4, 200);
        }
        broker.first.delete(PARTITION.toString(), LeaderEpochCache.FILE_NAME);
        broker.disks(Condition.FULL);

        broker.cutPower(0);

        assertThat(broker.log.logEnd().offset()).isEqualTo(15);
        assertThat(broker.log.epochOf(9)).contains(3);
    }

    @Test
    void enablingCompactionDoesNotHideTheLostEndOfASealedSegment() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Broker broker = new Broker();
            DirectoryHistory.read(broker.files.getPath("/a"))
                    .with(new UUID(0, 1), false)
                    .write();
            for (int unflushed = 0; unflushed < 6; unflushed++) {
                broker.log.append(LogFixture.batch(1, 200, START_MS), 3, AppendOrigin.CLIENT);
            }
            broker.topicConfig = CONFIG.with("cleanup.policy", "compact");

            broker.restartAfterPowerFailure(seed);

            assertThat(LogFixture.batchesFrom(broker.log, 0))
                    .hasSize((int) broker.log.logEnd().offset());
        }
    }

    @Test
    void aFullDirectoryRemembersItsProcesses() throws IOException {
        Broker broker = new Broker();
        Path directory = broker.files.getPath("/a");
        broker.disks(Condition.FULL);

        DirectoryHistory.read(directory).with(new UUID(0, 2), true).write();
        DirectoryHistory.read(directory).with(new UUID(0, 1), false).write();
        broker.disks(Condition.HEALTHY);
        DirectoryHistory.read(directory).write();

        assertThat(Files.readAllLines(directory.resolve("millrace.history")))
                .endsWith(new UUID(0, 2) + " after-crash", new UUID(0, 1) + " after-shutdown");
    }

    @Test
    void aFailedCreationLeavesNoFolder() throws IOException {
        Broker broker = new Broker();
        broker.disks(Condition.FULL);

        assertThatIOException().isThrownBy(() -> broker.logs.create(new TopicPartition("orders", 1), TOPIC_ID, CONFIG));
        assertThatIOException().isThrownBy(() -> broker.logs.moves().begin(broker.log, broker.files.getPath("/b")));

        assertThat(broker.second.folders()).isEmpty();
    }

    @Test
    void aLogWithNothingToFlushRecoversFromAFailedFsync() throws IOException {
        Broker broker = new Broker();
        StorageHealth health = new StorageHealth(broker.log);
        broker.disks(Condition.FAILING_FSYNCS);
        health.fsyncFailed(new IOException("Input/output error"));
        assertThat(health.probeRecovery(0)).isFalse();

        broker.disks(Condition.HEALTHY);

        assertThat(health.probeRecovery(10_000)).isTrue();
        assertThat(health.diskError()).isEmpty();
    }
}

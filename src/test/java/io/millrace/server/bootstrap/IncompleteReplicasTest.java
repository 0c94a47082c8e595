package io.millrace.server.bootstrap;

import static io.millrace.metadata.controller.replica.ReplicaLoss.NONE;
import static io.millrace.metadata.controller.replica.ReplicaLoss.OUTDATED;
import static io.millrace.metadata.controller.replica.ReplicaLoss.PARTIAL;
import static io.millrace.metadata.controller.replica.ReplicaLoss.UNFLUSHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.LogFixture;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryHistory;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.CheckpointFile;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ElectionState.LogEnd;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.RegisterBroker;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.partition.lifecycle.LogPlanner;
import io.millrace.server.member.LogEndReporter;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.TestFiles;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has partition 0 in directory a and partition 1 in directory b, each with three segments of ten records. */
class IncompleteReplicasTest {
    private static final TopicId ID = new TopicId(1, 2);
    private static final TopicPartition SECOND = new TopicPartition("t", 1);
    private static final Vertx VERTX = Vertx.vertx();

    private final Path home;
    private final BrokerConfig config;
    private ClusterState state = ClusterState.empty(1);
    private int starts;

    private interface Run {
        void with(LogManager logs) throws IOException;
    }

    IncompleteReplicasTest(@TempDir Path home) {
        this.home = home;
        config = BrokerConfig.defaults()
                .with("node.id", "1")
                .with("log.dirs", home.resolve("a") + "," + home.resolve("b"));
    }

    @AfterAll
    static void closeVertx() {
        VERTX.close().await();
    }

    @BeforeEach
    void writeLogs() throws IOException {
        run(logs -> {
            commit(new MetadataChange.TopicCreated(
                    new TopicRegistration(ID, "t", Map.of(), List.of(partition(0), partition(1)))));
            for (int partition = 0; partition < 2; partition++) {
                PartitionLog log = logs.create(new TopicPartition("t", partition), ID, TopicConfig.defaults());
                for (int segment = 0; segment < 3; segment++) {
                    log.append(
                            LogFixture.batch(10, 10, segment * 2L * log.config().segmentMs() + 1),
                            0,
                            AppendOrigin.CLIENT);
                }
                assertThat(log.segmentCount()).isEqualTo(3);
            }
        });
        applyInventory();
    }

    @Test
    void aCrashLosesNothingThatWasFsyncedButMayPrecedeTheInventory() throws IOException {
        commit(new MetadataChange.PartitionsAdded(ID, List.of(partition(2))));
        crash();

        assertLosses(NONE, NONE, ReplicaLoss.UNLISTED);
    }

    @Test
    void aLogThatCouldNotBeCreatedNeedsNoOperator() throws IOException {
        applyInventory(new MetadataChange.PartitionsAdded(ID, List.of(partition(2))));

        assertLosses(NONE, NONE, ReplicaLoss.UNLISTED);
    }

    @Test
    void aSegmentThatEndsEarlyAfterTheRecoveryPointNeedsNoOperator() throws IOException {
        crash();
        Files.delete(home.resolve("b").resolve(CheckpointFile.RECOVERY_POINT));
        Files.delete(home.resolve("b/t-1").resolve(LogFiles.SEGMENT_MANIFEST)); // It lists no unflushed segment.
        Files.write(home.resolve("b/t-1/00000000000000000010.log"), new byte[0]);

        assertLosses(NONE, UNFLUSHED);
    }

    @ParameterizedTest
    @CsvSource({
        "b, MISSING",
        "b/t-1, MISSING",
        "b/t-1/00000000000000000000.log, PARTIAL",
        "b/t-1/00000000000000000010.log, PARTIAL",
        "b/t-1/00000000000000000020.log, PARTIAL"
    })
    void aDeletionAffectsOnlyItsReplica(String path, ReplicaLoss expected) throws IOException {
        TestFiles.removeTree(home.resolve(path));

        assertLosses(NONE, expected);
    }

    @ParameterizedTest
    @CsvSource({"00, 30", "10, 30", "20, 20"})
    void findsALostSegmentThatNoCheckpointCoversAndKeepsTheOthers(String base, long end) throws IOException {
        crash();
        Files.delete(home.resolve("b").resolve(CheckpointFile.RECOVERY_POINT));
        Files.delete(home.resolve("b/t-1/000000000000000000" + base + ".log"));

        assertLosses(NONE, PARTIAL);
        run(logs -> assertThat(logs.log(SECOND).orElseThrow().logEnd().offset()).isEqualTo(end));
    }

    @Test
    void aGapCountsAgainstALogUntilItIsAccepted() throws IOException {
        Files.delete(home.resolve("b/t-1/00000000000000000010.log"));

        run(logs -> {
            PartitionLog log = logs.log(SECOND).orElseThrow();
            log.setHighWatermark(25);
            assertThat(LogEndReporter.endOf(1, log)).isEqualTo(new LogEnd(1, 0, 15));
            log.truncation().acceptGap();
        });

        assertThat(start(false, logs -> {})).containsExactly(NONE, NONE);
    }

    @Test
    void reportsAnEpochInWhichTheLeaderAppendedNothing() throws IOException {
        run(logs -> logs.log(SECOND).orElseThrow().beginLeaderEpoch(3));
        crash();

        run(logs -> assertThat(LogEndReporter.endOf(1, logs.log(SECOND).orElseThrow()))
                .isEqualTo(new LogEnd(1, 3, 30)));
    }

    @Test
    void onlyTheReplicasInADirectoryThatLostItsWalLeaveTheIsr() throws IOException {
        Path marker = Files.createFile(home.resolve("a/millrace.wal-lost"));

        assertLosses(UNFLUSHED, NONE);
        assertThat(marker).doesNotExist();
    }

    @Test
    void remembersThatFlushBeforeAckWasDisabled() throws IOException {
        applyInventory(
                new MetadataChange.TopicConfigChanged(ID, Map.of("flush.before.ack", "false")),
                new MetadataChange.TopicConfigChanged(ID, Map.of()));
        crash();

        assertLosses(UNFLUSHED, UNFLUSHED);
    }

    @Test
    void aRemountedDiskIsOutdatedButReplacesTheEmptyLog() throws IOException {
        Files.move(home.resolve("b"), home.resolve("unmounted"));
        run(logs -> {
            logs.cordon(Set.of(home.resolve("b")));
            logs.create(SECOND, ID, TopicConfig.defaults());
        });
        TestFiles.removeTree(home.resolve("b"));
        Files.move(home.resolve("unmounted"), home.resolve("b"));

        assertLosses(NONE, OUTDATED);
        assertThat(home.resolve("a/t-1")).doesNotExist();
    }

    @Test
    void keepsTheRecordsAfterAGapUntilTheReplicaIsRepaired() throws IOException {
        Files.delete(home.resolve("b/t-1/00000000000000000010.log"));
        assertLosses(NONE, PARTIAL);

        run(logs -> {
            PartitionLog log = logs.log(SECOND).orElseThrow();
            assertThat(log.logEnd().offset()).isEqualTo(30);
            log.truncation().truncateAtCorruption();
            assertThat(log.logEnd().offset()).isEqualTo(10);
        });

        assertThat(start(false, logs -> {})).containsExactly(NONE, NONE);
    }

    @Test
    void anUnreadableLogIsKeptUntilItsTopicIsDeleted() throws IOException {
        Path epochs = home.resolve("b/t-1/leader-epoch-checkpoint");
        Files.delete(epochs);
        Files.createDirectory(epochs);

        run(logs -> {
            execute(logs, state);
            assertThat(logs.isUnreadable(SECOND)).isTrue();

            execute(logs, state.apply(List.of(new MetadataChange.TopicDeleted(ID, List.of(1)))));
            assertThat(logs.create(SECOND, new TopicId(3, 4), TopicConfig.defaults())
                            .sizeBytes())
                    .isZero();
        });
    }

    @Test
    void truncatedFilesYieldNoWrongEntries() throws IOException {
        Path inventory = home.resolve("a/millrace.topics");
        Path history = home.resolve("a/millrace.history");
        for (Path file : List.of(inventory, history)) {
            byte[] whole = Files.readAllBytes(file);
            for (int length = 0; length < whole.length; length++) {
                Files.write(file, Arrays.copyOf(whole, length));

                assertThat(TopicInventory.read(config).orElse(Map.of())).isEmpty();
                assertThat(DirectoryHistory.read(home.resolve("a")).contains(new UUID(1, starts)))
                        .isEqualTo(file.equals(inventory));
            }
        }
    }

    /** The first startup fails before it registers, and must not erase the evidence. */
    private void assertLosses(ReplicaLoss... expected) throws IOException {
        assertThat(start(false, logs -> {})).containsExactly(expected);
        assertThat(start(true, logs -> {})).containsExactly(expected);
        for (PartitionRegistration partition :
                state.image().topic(ID).orElseThrow().partitions()) {
            assertThat(partition.isEligible(1)).isEqualTo(expected[partition.partition()] == NONE);
        }
    }

    private void run(Run run) throws IOException {
        start(true, run);
    }

    private List<ReplicaLoss> start(boolean registers, Run run) throws IOException {
        UUID incarnation = new UUID(1, ++starts);
        DirectoryContents contents = DirectoryContents.inspect(config.logDirs(), 1);
        try (LogManager logs = LogManager.open(config, topic -> TopicConfig.defaults(), new ManualClock(1L << 40))) {
            Registration registration =
                    new ClusterRegistration(config, new Random(1), incarnation, "localhost", Map::of);
            StartupEvidence evidence = StartupEvidence.weigh(
                    config, registration, state.image(), contents, LocalLogs.of(logs, state.image()));
            IncompleteReplicas incomplete = new IncompleteReplicas(1, logs, state.image(), evidence);
            List<ReplicaLoss> losses = state.image().topic(ID).stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .map(partition -> evidence.losses().of(topic, partition.partition())))
                    .toList();
            if (registers) {
                RegisterBroker start = new RegisterBroker(
                        1, incarnation, "", List.of(), Optional.empty(), RegisterBroker.PreviousShutdown.CLEAN);
                state = state.apply(new BrokerDecisions(config)
                        .register(state, start, evidence.losses())
                        .changes());
                incomplete.prepareRepair(state.image());
            }
            run.with(logs);
            return losses;
        }
    }

    private void applyInventory(MetadataChange... later) {
        TopicInventory inventory = new TopicInventory(VERTX, config, name -> name.partition() < 2);
        inventory
                .onImage(MetadataDelta.between(ClusterState.empty(1).image(), state.image()))
                .await();
        for (MetadataChange change : later) {
            ClusterImage before = state.image();
            commit(change);
            inventory.onImage(MetadataDelta.between(before, state.image())).await();
        }
    }

    private static void execute(LogManager logs, ClusterState state) throws IOException {
        new LogPlanner(1, state.image(), logs.disposal()::find)
                .plan(logs.disposal().all())
                .execute(logs.disposal(), log -> true);
    }

    private void crash() throws IOException {
        for (Path directory : config.logDirs()) {
            Files.delete(directory.resolve(".kafka_cleanshutdown"));
        }
    }

    private void commit(MetadataChange change) {
        state = state.apply(List.of(change));
    }

    private static PartitionRegistration partition(int number) {
        return new PartitionRegistration(number, 2, 0, 0, List.of(1, 2), List.of(1, 2));
    }
}

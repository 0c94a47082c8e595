package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.metadata.ChangeKind;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.StoreServer;
import io.millrace.testkit.TableReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The data directories and the bucket that {@link SampleWriter} wrote with earlier versions keep all their content in the current version. */
@Tag("slow")
class SampleDataIT {
    private static final String COMMIT = "51feb6b2";
    private static final String RELEASE_CANDIDATE = "edf5a30a7";
    private static final String RELEASE = "f1a480125";

    /** One process reads the tables of all samples, because it takes longer to start than a broker. */
    private static @Nullable TableReader tables;

    @AfterAll
    static void stopTableReader() {
        if (tables != null) {
            tables.close();
            tables = null;
        }
    }

    private static TableReader tablesOf(FatJarNode node) throws IOException {
        if (tables == null) {
            tables = TableReader.start(node.http());
        } else {
            tables.connect(node.http());
        }
        return tables;
    }

    @ParameterizedTest
    @ValueSource(strings = {COMMIT, RELEASE + "-bucket"})
    void opensTheDataDirectory(String archive, @TempDir Path home) throws Exception {
        Sample sample = SampleArchive.unpack(archive, home);
        try (StoreServer store = sample.store();
                FatJarNode source = sample.source();
                FatJarNode node = sample.node("node", store, source)) {
            store.start();
            source.start();

            node.start();

            try (ClientSession session = new ClientSession(node)) {
                if (InstalledFeatures.contains("tiering")) {
                    SampleChecks.checkTieredTopic(session, Sample.TIERED_RECORDS);
                }
                SampleChecks.checkBackedUpContent(node, session);
                assertThat(SampleChecks.committed(session, "counter", "words").offset())
                        .isEqualTo(3);
                SampleChecks.checkIdempotentProducer(node, session);
                SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ true);
                SampleChecks.checkMirror(source, session);
                if (InstalledFeatures.contains("iceberg")) {
                    SampleChecks.checkTables(tablesOf(node), session);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {COMMIT, RELEASE + "-bucket"})
    @RequiresFeature({"tiering", "queues"})
    void restoresFromTheBucket(String archive, @TempDir Path home) throws Exception {
        Sample sample = SampleArchive.unpack(archive, home);
        try (StoreServer store = sample.store();
                FatJarNode source = sample.source();
                FatJarNode node = sample.node("restored", store, source)) {
            store.start();
            source.start();
            List<String> arguments = new ArrayList<>(List.of(node.startArguments()));
            arguments.set(0, "restore");
            arguments.add("--yes");

            try (ChildProcess restore = FatJarNode.run(home, arguments.toArray(String[]::new))) {
                assertThat(restore.awaitExit(Await.PATIENCE)).as(restore::story).isZero();
            }
            node.start();

            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkTieredTopic(session, Sample.TIERED_RECORDS - 1);
                SampleChecks.checkBackedUpContent(node, session);
                assertThat(session.admin().listTopics().names().get()).contains("sales", "clicks", "events", "words");
                if (InstalledFeatures.contains("mirror")) {
                    assertThat(new HttpProbe(node.http())
                                    .get("/admin/mirrors/" + Sample.LINK)
                                    .status())
                            .isEqualTo(200);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3ccd9509, 2026-12-28T19:51:45Z", "fd2b3629, 2027-01-01T04:12:40Z"})
    @RequiresFeature({"iceberg", "views", "schedules"})
    void opensTheDataDirectoryOfAKilledBroker(String commit, Instant overdueAt, @TempDir Path home) throws Exception {
        try (FatJarNode node = SampleArchive.unpack(commit, home).standalone()) {
            tearLastRecord(node.logDir().resolve("busy-0/00000000000000000000.log"));

            node.start();

            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkSmallWrites(node);
                SampleChecks.checkIdempotentProducer(node, session);
                SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ false);
                SampleChecks.checkView(session);
                SampleChecks.checkSchedules(node, overdueAt);
                SampleChecks.checkTables(tablesOf(node), session);
            }
        }
    }

    /** The archives hold only the hashes of their API tokens. */
    @ParameterizedTest
    @CsvSource({
        "7161c04f, 2027-01-02T10:36:24Z, mrt_832ef300b0fb8607_e720955c620dcacc88332e5ad80f9700212eb6da9658781b6d0c2b3dbff6a783",
        "edf5a30a7, 2027-01-04T20:33:00Z, mrt_2080f7d6cfa608d5_d602eeaec1aff015653f14e53c399d30d62495e574566902addd3999ff57a768",
        "edf5a30a7-backup, 2027-01-04T20:33:00Z, mrt_605834525aa9fbc7_94f1eb0facca0cb6a460ad40e84e052a3cc86e6a1c419dce33d1d07fac7f0083",
        "f1a480125, 2027-01-09T16:38:00Z, mrt_fa510b6406ce46d7_44ae2fd35f27432bec34276d43c149f6b5f80162e7ad0ae6feb884ad870a5f18"
    })
    @RequiresFeature({"iceberg", "views", "schedules", "queues", "holds"})
    void opensAKilledBrokerOrItsBackupWithoutFinalizingIt(
            String archive, Instant overdueAt, String token, @TempDir Path home) throws Exception {
        try (FatJarNode node = SampleArchive.unpack(archive, home).standalone()) {
            if (!archive.endsWith("backup")) {
                assertThat(node.logDir()).isDirectoryContaining("glob:**/millrace-wal.*");
            }
            ClockShift clock = new ClockShift(home);
            runAt(overdueAt, clock, node);

            node.start();

            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkSmallWrites(node);
                SampleChecks.checkIdempotentProducer(node, session);
                SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ true);
                SampleChecks.checkView(session);
                SampleChecks.checkSchedules(node, Instant.EPOCH);
                SampleChecks.checkTables(tablesOf(node), session);
            }
            new ApplicationSample(node, "app").check(token);
            if (archive.startsWith(RELEASE)) {
                new ReleaseSample(node).check();
                ReleaseSample.checkTable(tablesOf(node));
            } else {
                checkUnfinalized(node);
            }
            if (archive.startsWith(RELEASE_CANDIDATE) || archive.startsWith(RELEASE)) {
                new ReleaseCandidateSample(node).check();
                node.kill();
                runAt(overdueAt.plus(Duration.ofDays(1)), clock, node);
                node.start();
                new ReleaseCandidateSample(node).checkDueJobs();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "7161c04f-cluster, 2027-01-04T20:33:00Z",
        "edf5a30a7-cluster, 2027-01-04T20:33:00Z",
        "f1a480125-cluster, 2027-01-09T16:39:00Z"
    })
    @RequiresFeature({"views", "queues"})
    void opensAKilledClusterWithTwoOfItsThreeBrokers(String archive, Instant writtenAt, @TempDir Path home)
            throws Exception {
        try (FatJarCluster cluster = SampleArchive.unpack(archive, home).cluster()) {
            runAt(writtenAt, new ClockShift(home), cluster.node(1), cluster.node(2), cluster.node(3));
            FatJarNode node = cluster.node(2);

            cluster.start(2, 3);

            SampleChecks.checkSmallWrites(node);
            cluster.start(1);
            cluster.awaitInSync("busy");
            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ true);
                SampleChecks.checkView(session);
            }
            if (archive.startsWith(RELEASE_CANDIDATE) || archive.startsWith(RELEASE)) {
                new ReleaseCandidateSample(node).check();
            }
            if (archive.startsWith(RELEASE)) {
                new ReleaseSample(node).check();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"2027-01-09T16:39:10Z, 1", "2027-01-09T16:39:20Z, 3"})
    @RequiresFeature({"backup", "views", "queues"})
    void restoresAStateOfAClusterBackup(Instant asOf, int states, @TempDir Path home) throws Exception {
        SampleArchive.unpack(RELEASE + "-cluster-backup", home);
        try (FatJarNode node = new Sample(home.resolve("restored")).standalone()) {
            List<String> arguments = new ArrayList<>(List.of(node.startArguments()));
            arguments.set(0, "restore");
            arguments.addAll(
                    List.of("--from", home.resolve("node/data").toString(), "--as-of", asOf.toString(), "--yes"));
            runAt(asOf.plusSeconds(60), new ClockShift(home), node);

            try (ChildProcess restore = FatJarNode.run(home, arguments.toArray(String[]::new))) {
                assertThat(restore.awaitExit(Await.PATIENCE)).as(restore::story).isZero();
            }
            node.start();

            assertThat(CommittedReader.read(node.bootstrap(), "states", 1))
                    .isEqualTo(Sample.BACKUP_STATES.subList(0, states));
            SampleChecks.checkSmallWrites(node);
            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkView(session);
            }
            new ReleaseCandidateSample(node).check();
            new ReleaseSample(node).check();
        }
    }

    /** No setting keeps an idempotency key or a delay for long, so the brokers run on the day of the sample. */
    private static void runAt(Instant time, ClockShift clock, FatJarNode... nodes) {
        clock.by(Duration.between(Instant.now(), time));
        for (FatJarNode node : nodes) {
            node.setJvmOptions(clock.jvmOption());
            node.set("log.message.timestamp.after.max.ms", Sample.CENTURY_MS);
        }
    }

    /** An upgrade stops at the level of the previous release, and reports it if this version has a higher one. */
    private static void checkUnfinalized(FatJarNode node) throws Exception {
        try (ChildProcess status = InProcessCommand.run("cluster", "status", "-b", node.bootstrap())) {
            assertThat(status.awaitExit(Await.PATIENCE)).as(status::story).isZero();
            if (ChangeKind.HIGHEST == ChangeKind.LAST_AUTOMATIC) {
                assertThat(status.stdout()).doesNotContain("finalize");
                return;
            }
            assertThat(status.stdout())
                    .contains(
                            "feature level " + ChangeKind.LAST_AUTOMATIC,
                            "return to version " + ChangeKind.ROLLBACK_VERSION,
                            "cluster finalize");
        }
        Await.untilAsserted("the check to find the unfinished upgrade", () -> {
            try (ChildProcess check = InProcessCommand.run("cluster", "check", "--http", node.http())) {
                assertThat(check.awaitExit(Await.PATIENCE)).isEqualTo(1);
                assertThat(check.stdout()).contains("FAIL  upgrade", "upgrade_not_finalized", "cluster finalize");
            }
        });
    }

    /** Truncates the segment as a power failure could, so that only the write-ahead log has its last record. */
    private static void tearLastRecord(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        Files.write(segment, Arrays.copyOf(bytes, new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("busy-")));
    }
}

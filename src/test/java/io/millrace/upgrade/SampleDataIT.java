package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.clock.ClockShift;
import io.millrace.metadata.ChangeKind;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data directories and the bucket that {@link SampleWriter} wrote with earlier versions keep all their content in the current version. */
@Tag("slow")
class SampleDataIT {
    private static final String COMMIT = "51feb6b2";

    /** The API token in 7161c04f.zip, which holds only its hash. */
    private static final String SAMPLE_TOKEN =
            "mrt_832ef300b0fb8607_e720955c620dcacc88332e5ad80f9700212eb6da9658781b6d0c2b3dbff6a783";

    @Test
    void opensTheDataDirectory(@TempDir Path home) throws Exception {
        Sample sample = SampleArchive.unpack(COMMIT, home);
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
                    SampleChecks.checkTables(node, session);
                }
            }
        }
    }

    @Test
    @RequiresFeature({"tiering", "queues"})
    void restoresFromTheBucket(@TempDir Path home) throws Exception {
        Sample sample = SampleArchive.unpack(COMMIT, home);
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
                SampleChecks.checkTables(node, session);
            }
        }
    }

    @Test
    @RequiresFeature({"iceberg", "views", "schedules", "queues", "holds"})
    void opensTheDataDirectoryOfAKilledBrokerOf04WithoutFinalizingIt(@TempDir Path home) throws Exception {
        try (FatJarNode node = SampleArchive.unpack("7161c04f", home).standalone()) {
            assertThat(node.logDir()).isDirectoryContaining("glob:**/millrace-wal.*");
            // No setting keeps an idempotency key for more than 25 days, so the broker runs on the day of the sample.
            Instant overdueAt = Instant.parse("2027-01-02T10:36:24Z");
            ClockShift clock = new ClockShift(home);
            clock.by(Duration.between(Instant.now(), overdueAt));
            node.setJvmOptions(clock.jvmOption());
            node.set("log.message.timestamp.after.max.ms", Sample.CENTURY_MS);

            node.start();

            try (ClientSession session = new ClientSession(node)) {
                SampleChecks.checkSmallWrites(node);
                SampleChecks.checkIdempotentProducer(node, session);
                SampleChecks.checkTransactionalProducer(session, /* idsWereSkipped= */ true);
                SampleChecks.checkView(session);
                SampleChecks.checkSchedules(node, overdueAt);
                SampleChecks.checkTables(node, session);
            }
            ApplicationSample application = new ApplicationSample(node, "app");
            application.check(SAMPLE_TOKEN);
            checkUnfinalized(node);
        }
    }

    /** An upgrade stops at the level of the previous release, and reports it if this version has a higher one. */
    private static void checkUnfinalized(FatJarNode node) throws Exception {
        try (ChildProcess status = InProcessCommand.run("cluster", "status", "-b", node.bootstrap())) {
            assertThat(status.awaitExit(Await.PATIENCE)).isZero();
            if (ChangeKind.HIGHEST == ChangeKind.LAST_AUTOMATIC) {
                assertThat(status.stdout()).doesNotContain("finalize");
                return;
            }
            assertThat(status.stdout())
                    .contains("feature level 162", "return to version 1.0.0-rc1", "cluster finalize");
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

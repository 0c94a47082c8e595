package io.millrace.server.bootstrap;

import static io.millrace.server.bootstrap.SmallInstallation.TOPIC;
import static io.millrace.server.bootstrap.SmallInstallation.delete;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.storage.Inspection;
import io.millrace.common.TopicId;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.log.LeaderEpochCache;
import io.millrace.log.LogFixture;
import io.millrace.log.file.LogFiles;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.MetadataLogOrigin;
import io.millrace.server.offline.OfflineInspector;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.LogCapture;
import io.millrace.testkit.TestFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stopped standalone broker has its metadata and one partition in directory a, and the other partition in b. */
class StandaloneDisksTest {
    private final Path home;
    private final Path unmounted;
    private final SmallInstallation broker;
    private int inA;
    private int inB;

    StandaloneDisksTest(@TempDir Path home) {
        this.home = home;
        this.unmounted = home.resolve("unmounted");
        this.broker = new SmallInstallation(home);
    }

    @BeforeEach
    void writeRecords() throws IOException {
        broker.start();
        broker.http().createTopic(TOPIC, 2);
        inB = Files.exists(broker.b.resolve(TOPIC + "-0")) ? 0 : 1;
        inA = 1 - inB;
        broker.produce(TOPIC, inA, "in a");
        broker.produce(TOPIC, inB, "in b");
        broker.close();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void findsItsMetadataInAnyOrderOfTheDirectories() throws IOException {
        broker.start(home.resolve("new"), broker.b, broker.a);

        assertAllRecords();
        assertThat(home.resolve("new").resolve(PrimaryLogDirectory.METADATA_LOG))
                .doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "unusable", "unlisted", "foreign"})
    void keepsThePartitionsOfAnAbsentDiskOfflineUntilItReturns(String replacement) throws IOException {
        Files.move(broker.b, unmounted);
        if (replacement.equals("unusable")) {
            Files.createFile(broker.b);
        } else if (replacement.equals("foreign")) {
            Files.writeString(
                    Files.createDirectory(broker.b).resolve("meta.properties"),
                    "version=1\ncluster.id=other\nnode.id=7\ndirectory.id=" + new TopicId(1, 2) + "\n");
        }

        for (int start = 0; start < 2; start++) {
            try (LogCapture log = new LogCapture(BrokerBootstrap.class)) {
                broker.start(replacement.equals("unlisted") ? new Path[] {broker.a} : new Path[] {broker.a, broker.b});
                assertThat(log.messages())
                        .singleElement()
                        .asString()
                        .contains(TOPIC + "-" + inB, broker.b.toString(), "'millrace partition elect --unclean'");
            }
            assertThat(broker.produce(TOPIC, inB, "rejected")).isEmpty();
            assertThat(broker.read(TOPIC, inA)).containsExactly("in a");
        }
        broker.http().createTopic("later", 2);
        broker.produce("later", 0, "first");
        broker.produce("later", 1, "second");

        remount();
        assertAllRecords();
        assertThat(broker.produce(TOPIC, inB, "next")).hasValue(1);
        assertThat(broker.read("later", 0)).containsExactly("first");
        assertThat(broker.read("later", 1)).containsExactly("second");
    }

    @Test
    void continuesOnceAnOperatorHasAcceptedTheLoss() throws Exception {
        delete(broker.b);
        broker.start();
        assertThat(alerts()).contains("log_missing", broker.b + " (ID");

        broker.acceptLoss();

        assertThat(alerts()).doesNotContain("log_missing");

        assertThat(broker.produce(TOPIC, inB, "new")).hasValue(0);
        broker.start();
        assertThat(broker.read(TOPIC, inB)).containsExactly("new");
    }

    @Test
    void doesNotSwitchBackToALogThatWasGivenUp() throws Exception {
        Files.move(broker.b, unmounted);
        broker.start();
        broker.acceptLoss();
        broker.produce(TOPIC, inB, "in the mount point");
        assertThat(broker.b.resolve(TOPIC + "-" + inB)).isDirectory();

        remount();

        assertThat(broker.produce(TOPIC, inB, "rejected")).isEmpty();
        broker.start();
        assertThat(broker.produce(TOPIC, inB, "rejected")).isEmpty();
    }

    @Test
    void resumesAPartitionWhoseDirectoryIsPutBack() throws IOException {
        Path partition = broker.b.resolve(TOPIC + "-" + inB);
        Files.move(partition, unmounted);
        broker.start();
        assertThat(broker.produce(TOPIC, inB, "rejected")).isEmpty();
        broker.close();
        delete(broker.directoryOf(TOPIC + "-" + inB));
        Files.move(unmounted, partition);

        broker.start();

        assertAllRecords();
    }

    @Test
    void doesNotBootstrapBesideAUsedDirectoryUntilTheLossIsAccepted() throws Exception {
        delete(broker.a);
        assertThatThrownBy(broker::start).hasMessageContaining("'millrace log-dir reset-metadata " + broker.b + "'");
        assertThat(broker.a.resolve(PrimaryLogDirectory.METADATA_LOG)).doesNotExist();

        SmallInstallation.run(0, "log-dir", "reset-metadata", broker.b.toString(), "--yes");

        broker.start();
        assertThat(broker.read(TOPIC, inB)).containsExactly("in b");
        broker.close();
        assertThat(FileMetadataLog.read(broker.a, true).state().featureLevel()).isEqualTo(ChangeKind.HIGHEST);
        delete(broker.a);
        assertThatThrownBy(broker::start).hasMessageContaining("reset-metadata");
    }

    @Test
    void usesTheMoreRecentOfTwoMetadataLogs() throws IOException {
        Path copy = home.resolve("copy");
        LogFixture.copyTree(broker.a, copy);
        broker.start();
        broker.http().createTopic("later", 1);

        broker.start(copy, broker.a, broker.b);

        assertThat(copy.resolve(PrimaryLogDirectory.METADATA_LOG + ".1-stray")).exists();
        assertThat(broker.produce("later", 0, "first")).hasValue(0);
        assertAllRecords();
    }

    @Test
    void doesNotStartWithACopyThatWasMadeDuringItsLastRun() throws IOException {
        Path copy = copyDuringARun();

        assertThatThrownBy(() -> broker.start(copy, broker.a, broker.b))
                .hasMessageContainingAll(copy.toString(), broker.a.toString(), "same directory.id");

        assertThat(broker.a.resolve(PrimaryLogDirectory.METADATA_LOG)).exists();
    }

    @Test
    void prefersTheOriginalMetadataLogToACopyWithoutDirectoryId() throws IOException {
        Path copy = copyDuringARun();
        Files.delete(copy.resolve("meta.properties"));

        broker.start(copy, broker.a, broker.b);

        assertThat(copy.resolve(PrimaryLogDirectory.METADATA_LOG + ".1-stray")).exists();
        assertThat(broker.a.resolve(PrimaryLogDirectory.METADATA_LOG)).exists();
    }

    /** Returns a copy of the primary directory with the same history. */
    private Path copyDuringARun() throws IOException {
        Path copy = home.resolve("copy");
        LogFixture.copyTree(broker.a, copy);
        broker.start();
        broker.http().createTopic("later", 1);
        broker.close();
        Files.write(
                copy.resolve(PrimaryLogDirectory.HISTORY),
                Files.readAllBytes(broker.a.resolve(PrimaryLogDirectory.HISTORY)));
        return copy;
    }

    @ParameterizedTest(name = "name used again: {0}")
    @ValueSource(booleans = {false, true})
    void erasesAPurgedTopicFromADiskThatWasNotMounted(boolean recreated) throws IOException {
        Files.move(broker.b, unmounted);
        broker.start();
        purge();
        if (recreated) {
            broker.http().createTopic(TOPIC, 2);
        }
        broker.start(); // Forgets that the deletion is pending.

        remount();

        assertThat(broker.http().get("/topics/" + TOPIC).status()).isEqualTo(recreated ? 200 : 404);
        awaitNoFileWith("in b");
    }

    @Test
    void aPurgeErasesEarlierTopicsOfTheNameAndTheWriteAheadLog() throws IOException {
        broker.start();
        assertThat(broker.http().delete("/admin/topics/" + TOPIC).status()).isEqualTo(200);
        broker.http().createTopic(TOPIC, 1);
        Await.untilAsserted("the write-ahead log has a record", () -> {
            broker.produce(TOPIC, 0, "secret");
            assertThat(filesWith("secret")).anyMatch(file -> file.toString().contains("millrace-wal."));
        });

        assertThat(broker.http()
                        .delete("/admin/topics/" + TOPIC + "?purge=true")
                        .body())
                .contains("purged_topic_ids");

        assertThat(broker.http().get("/admin/deleted-topics").body()).doesNotContain(TOPIC);
        awaitNoFileWith("secret");
        awaitNoFileWith("in b");
    }

    @Test
    void inspectPredictsThatAPurgedLogIsDeleted() throws IOException {
        Files.move(broker.b, unmounted);
        broker.start();
        purge();
        broker.close();
        TestFiles.removeTree(broker.b);
        Files.move(unmounted, broker.b);

        Inspection inspection = new OfflineInspector().inspect(List.of(broker.a, broker.b));

        assertThat(inspection.startup().steps())
                .contains(broker.b.resolve(TOPIC + "-" + inB) + " is deleted, because its topic was purged.");
    }

    @Test
    void inspectPredictsThatAPurgedLogBesideItsSuccessorIsDeleted() throws IOException {
        Files.move(broker.b, unmounted);
        broker.start(broker.a);
        purge();
        broker.http().createTopic(TOPIC, 2);
        assertThat(broker.produce(TOPIC, inB, "successor")).hasValue(0);
        broker.close();
        Files.move(unmounted, broker.b);
        Path successor = broker.a.resolve(TOPIC + "-" + inB);

        Inspection inspection = new OfflineInspector().inspect(List.of(broker.a, broker.b));

        assertThat(inspection.startup().steps())
                .contains(TOPIC + "-" + inB + " has two logs. It uses " + successor
                        + ", and deletes the other one, because its topic was purged.");
    }

    private void purge() {
        assertThat(broker.http()
                        .delete("/admin/topics/" + TOPIC + "?purge=true")
                        .status())
                .isEqualTo(200);
    }

    private void awaitNoFileWith(String text) {
        Await.untilAsserted(
                "no file has '" + text + "'", () -> assertThat(filesWith(text)).isEmpty());
    }

    private List<Path> filesWith(String text) {
        List<Path> found = new ArrayList<>();
        assertThatCode(() -> SmallInstallation.contentsOf(home).forEach((file, content) -> {
                    if (content.contains(text)) {
                        found.add(file);
                    }
                }))
                .as("no file is deleted during the search")
                .doesNotThrowAnyException();
        return found;
    }

    @Test
    void raisesAnAlertIfADiskIsAnOlderCopy() throws IOException {
        LogFixture.copyTree(broker.b, unmounted);
        broker.start();
        broker.produce(TOPIC, inB, "lost");

        remount();

        assertThat(alerts()).contains("records_lost", "logs of " + TOPIC + "-" + inB + ", and");
    }

    @Test
    void skipsSchemaIdsIfOnlyTheMetadataLogIsAnOlderCopy() throws IOException {
        Path journal = broker.a.resolve(PrimaryLogDirectory.METADATA_LOG);
        byte[] older = Files.readAllBytes(journal);
        broker.start();
        broker.close();
        Files.write(journal, older);

        broker.start();

        HttpProbe.Answer registered = broker.http()
                .post(
                        "/subjects/s/versions",
                        new JsonObject().put("schema", "\"int\"").encode());
        assertThat(registered.json().getInteger("id")).isGreaterThan(RollbackGaps.SCHEMA_IDS_PER_CONTEXT);
    }

    @Test
    void keepsALogWithSwappedSegmentsOfflineUntilItIsRepaired() throws IOException {
        broker.start();
        for (int record = 0; record < 4; record++) {
            broker.produce(TOPIC, inB, "more");
        }
        broker.close();
        Path partition = broker.directoryOf(TOPIC + "-" + inB);
        Damage swap = new Damage(
                Damage.Kind.SWAPPED,
                LogFiles.of(partition, 0, LogFiles.RECORDS),
                Optional.of(LogFiles.of(partition, 4, LogFiles.RECORDS)));
        swap.applyTo(home, home);

        broker.start();

        assertThat(alerts()).contains("log_unreadable");
        assertThat(broker.produce(TOPIC, inB, "rejected")).isEmpty();
        broker.close();
        swap.applyTo(home, home);
        broker.start();
        assertThat(broker.read(TOPIC, inB)).hasSize(5);
    }

    @Test
    void rebuildsALeaderEpochCheckpointThatIsAnOlderCopy() throws IOException {
        Path epochs = broker.directoryOf(TOPIC + "-" + inB).resolve(LeaderEpochCache.FILE_NAME);
        byte[] older = Files.readAllBytes(epochs);
        Files.createFile(broker.a.resolve(MetadataLogOrigin.RESTORED_FILE)); // Starts a leader epoch.
        broker.start();
        broker.produce(TOPIC, inB, "second");
        broker.produce(TOPIC, inB, "third");
        broker.close();
        Files.write(epochs, older);

        broker.start();

        assertThat(broker.read(TOPIC, inB)).containsExactly("in b", "second", "third");
    }

    private String alerts() {
        return broker.http().get("/admin/alerts").body();
    }

    private void remount() throws IOException {
        broker.close();
        if (Files.exists(broker.b)) {
            delete(broker.b);
        }
        Files.move(unmounted, broker.b);
        broker.start();
    }

    private void assertAllRecords() {
        assertThat(alerts()).doesNotContain("records_lost", "log_missing");
        assertThat(broker.read(TOPIC, inA)).containsExactly("in a");
        assertThat(broker.read(TOPIC, inB)).containsExactly("in b");
    }
}

package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.backUp;
import static io.millrace.feature.backup.Backups.contentHashes;
import static io.millrace.feature.backup.Backups.createTopic;
import static io.millrace.feature.backup.Backups.failure;
import static io.millrace.feature.backup.Backups.http;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static io.millrace.feature.backup.Backups.run;
import static io.millrace.feature.backup.Backups.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.start.StartRequest;
import io.millrace.common.SystemClock;
import io.millrace.common.config.key.AccessKeys;
import io.millrace.log.LogFixture;
import io.millrace.log.backup.OlderStates;
import io.millrace.log.directory.RestoreDirectories;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreCommandTest {
    private static final String SEGMENT = "orders-0/00000000000000000000.log";

    private final Path home;
    private final Path data;
    private final Path target;
    private final Path restored;

    RestoreCommandTest(@TempDir Path home) {
        this.home = home;
        this.data = home.resolve("data");
        this.target = home.resolve("backup");
        this.restored = home.resolve("restored");
    }

    private void backUpOrders() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            backUp(http(node), target);
        }
    }

    @Test
    void restoredAclsNeedAnAuthorizer() throws Exception {
        String[] enforcing = {"authorizer.class.name", AccessKeys.STANDARD_AUTHORIZER, "super.users", "User:ANONYMOUS"};
        try (HttpNode node = HttpNode.start(data, enforcing)) {
            run(0, "acl", "grant", "ann", "read", "topic", "orders", "-b", node.bootstrap());
            backUp(http(node), target);
        }

        restore(0, restored);

        assertThatThrownBy(() -> HttpNode.start(restored).close()).hasMessageContaining("has ACLs");
        try (HttpNode node = HttpNode.start(restored, enforcing)) {
            assertThat(node.http().get("/admin/acls").body()).contains("User:ann");
        }
    }

    private String restore(int exitCode, Object logDirs, String... options) throws Exception {
        return Backups.restore(
                exitCode,
                target,
                Stream.concat(Stream.of("--data", logDirs.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void assertOrders(Path directory, int count, String... configs) throws Exception {
        try (HttpNode node = HttpNode.start(directory, configs)) {
            assertThat(CommittedReader.read(node.bootstrap(), "orders", 1)).isEqualTo(numberedValues(0, count, 10));
        }
    }

    @Test
    void restoresToOtherDirectoriesAndAnotherNodeIdWithoutChangingTheBackup() throws Exception {
        backUpOrders();
        Map<Path, Integer> before = contentHashes(target);
        String logDirs = restored + "," + home.resolve("second");

        String output = restore(0, logDirs, "--set", "node.id=7");

        assertThat(output).contains("ago", "1 topic (orders)", "None of its records");
        assertOrders(restored, 10, "node.id", "7", "log.dirs", logDirs);
        assertThat(contentHashes(target)).isEqualTo(before);
    }

    @Test
    void aUsedDirectoryOrADamagedBackupChangesNothing() throws Exception {
        backUpOrders();
        Files.writeString(target.resolve(SEGMENT), "damaged");
        Map<Path, Integer> before = contentHashes(home);

        assertThat(restore(1, data)).contains("is not empty");
        assertThat(restore(1, target)).contains("is a backup");
        assertThat(restore(1, target.resolve("data"))).contains("inside the backup");
        assertThat(run(1, "cluster", "recover", "--data", target.toString(), "--lost", "2"))
                .contains("is a backup");
        assertThat(restore(1, restored)).contains("is corrupt", SEGMENT);
        assertThat(run(1, "log-dir", "reset-metadata", target.toString(), "--yes"))
                .contains("is a backup");

        assertThat(contentHashes(home)).isEqualTo(before);
        assertThat(restored).doesNotExist();
    }

    @Test
    void aRestoreLeavesARunningOneAloneAndReplacesAnInterruptedOne() throws Exception {
        backUpOrders();
        try (RestoreDirectories running = new RestoreDirectories(List.of(restored))) {
            running.begin();
            Path copied = Files.writeString(restored.resolve("copied"), "records");

            assertThat(restore(1, restored)).contains("Another restore into " + restored);
            assertThat(copied).exists();
        }
        assertThatThrownBy(() -> HttpNode.start(restored)).hasMessageContaining("did not complete");

        restore(0, restored);

        assertOrders(restored, 10);
    }

    @Test
    void aRestoreDoesNotDeleteItsBackupWithTheFilesOfAnInterruptedOne() throws Exception {
        backUpOrders();
        try (RestoreDirectories interrupted = new RestoreDirectories(List.of(restored))) {
            interrupted.begin();
        }
        Path moved = Files.move(target, restored.resolve("backup"));

        assertThat(Backups.restore(1, moved, "--data", restored.toString())).contains("is inside the data directory");

        verify(moved);
    }

    @Test
    void onlyTheFirstBrokerOfAClusterIsRestored() throws Exception {
        backUpOrders();
        String cluster = "cluster=127.0.0.1:5701,127.0.0.1:5702,127.0.0.1:5703";

        assertThat(restore(1, restored, "--set", cluster, "--set", "node.id=2")).contains("only one of the brokers");
        assertThat(restore(0, restored, "--set", cluster, "--set", "node.id=2", "--brokers", "2,4,6"))
                .contains("[4, 6]", "cluster grow");
    }

    @Test
    void keepsOlderStatesThatShareFilesAndRestoresOneFromBeforeADeletion() throws Exception {
        List<Long> times = new ArrayList<>();
        try (HttpNode node = HttpNode.start(data, "deleted.topics.retention.ms", "0")) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            createTopic(node.bootstrap(), "idle", 1, Map.of());
            produce(node.bootstrap(), "idle", numberedValues(0, 100, 1_000));
            for (int round = 0; round < 3; round++) {
                produce(node.bootstrap(), "orders", numberedValues(round * 10, round * 10 + 10, 10));
                times.add(keep(node, 3).getLong("time_ms"));
            }
            node.http().delete("/admin/topics/orders");

            JsonObject last = keep(node, 3);

            assertThat(last.getJsonArray("older_states_ms")).containsExactly(times.get(2), times.get(1));
            assertThat(last.getLong("copied_bytes")).isLessThan(10_000);
        }
        verify(target);
        assertThat(Files.getAttribute(target.resolve("idle-0/00000000000000000000.log"), "unix:nlink"))
                .isEqualTo(3);
        assertThat(restore(
                        1,
                        restored,
                        "--as-of",
                        Instant.ofEpochMilli(times.get(0)).toString()))
                .contains("has no state as of");
        restore(0, restored, "--as-of", Instant.ofEpochMilli(times.get(1)).toString());
        assertOrders(restored, 20);
    }

    @Test
    void restoresAnOlderStateIfTheLatestManifestIsCorrupt() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            keep(node, 2);
            keep(node, 2);
        }
        Files.writeString(target.resolve("millrace.backup/manifest"), "damaged");

        assertThat(restore(1, restored)).contains("is corrupt", "--as-of");
        assertThat(restore(0, restored, "--as-of", "2999-01-01T00:00:00Z")).contains("Only the older states");
        assertOrders(restored, 10);
    }

    @Test
    void advisesAnOlderStateOnlyIfItDoesNotShareTheCorruptFile() throws Exception {
        String intact;
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            intact = Instant.ofEpochMilli(keep(node, 3).getLong("time_ms")).toString();
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
            keep(node, 3);
            keep(node, 3);
        }
        String segment = "orders-0/00000000000000000000.log";
        Files.writeString(target.resolve(segment), "corrupt");

        assertThat(restore(1, restored)).contains("is corrupt", "--as-of " + intact);
        restore(0, restored, "--as-of", intact);
        assertOrders(restored, 10);

        Files.writeString(OlderStates.in(target).get(1).root().resolve(segment), "corrupt");
        assertThat(restore(1, home.resolve("second"))).contains("is corrupt").doesNotContain("--as-of");
    }

    @Test
    void aStartOnTheBackupItselfKeepsItsStateButOneOnACopyDoesNot() throws Exception {
        backUpOrders();
        Path copy = home.resolve("copy");
        LogFixture.copyTree(target, copy);

        try (HttpNode node = HttpNode.start(target)) {
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
        }

        assertOrders(target, 20);
        Path state = OlderStates.in(target).get(0).root();
        assertThatThrownBy(() -> HttpNode.start(state)).hasMessageContaining("inside the backup");
        verify(state);
        restore(0, restored, "--as-of", "2999-01-01T00:00:00Z");
        assertOrders(restored, 10);
        assertOrders(copy, 10);
        assertThat(OlderStates.in(copy)).isEmpty();
    }

    @Test
    void aDrillOnABrokersMachineDoesNotTakeThatBrokersConfig() throws Exception {
        backUpOrders();
        Path file = Files.writeString(home.resolve("millrace.properties"), "node.id=7\nlog.dirs=" + data);
        System.setProperty(StartRequest.DEFAULT_FILE_PROPERTY, file.toString());
        try {
            assertThat(restore(2, restored)).contains(file.toString(), "--config /dev/null");
            assertThat(run(2, "restore", "--from", target.toString(), "--set", "log.dirs=" + restored))
                    .contains("--config /dev/null");
            assertThat(restore(0, restored, "--config", "/dev/null")).contains("standalone broker 1");
        } finally {
            System.clearProperty(StartRequest.DEFAULT_FILE_PROPERTY);
        }
    }

    @Test
    void keepsSevenStatesByDefaultAndNeverFewerThanItFinds() throws Exception {
        try (HttpNode node = HttpNode.start(home.resolve("source"))) {
            for (int taken = 0; taken < 9; taken++) {
                assertThat(backUp(http(node), target).getJsonArray("older_states_ms"))
                        .hasSize(Math.min(taken, 6));
            }
            assertThat(keep(node, 30).getJsonArray("older_states_ms")).hasSize(7);

            assertThat(backUp(http(node), target).getJsonArray("older_states_ms"))
                    .hasSize(7);
            assertThat(keep(node, 1).getJsonArray("older_states_ms")).isEmpty();
        }
    }

    private JsonObject keep(HttpNode node, int count) throws Exception {
        return new JsonObject(
                run(0, "backup", target.toString(), "--keep", "" + count, "--http", http(node), "--json"));
    }

    @Test
    void aBrokerOnLinkedFilesAndTheBackupDoNotChangeEachOther() throws Exception {
        backUpOrders();
        try (Stream<Path> files = Files.walk(target)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path link = restored.resolve(target.relativize(file));
                Files.createDirectories(link.getParent());
                Files.createLink(link, file);
            }
        }
        Map<Path, Integer> before = contentHashes(target);

        try (HttpNode node = HttpNode.start(restored)) {
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
            assertThat(failure(http(node), target)).contains("another broker");
        }

        assertThat(contentHashes(target)).isEqualTo(before);
        assertOrders(restored, 20);
    }

    @Test
    void aBrokerDoesNotStartInsideABackupOrOnOneThatWasCopiedOverItsData() throws Exception {
        backUpOrders();
        LogFixture.copyTree(target.resolve("millrace.backup"), data.resolve("millrace.backup"));
        Files.copy(target.resolve("millrace.restored"), data.resolve("millrace.restored"));

        assertThatThrownBy(() -> HttpNode.start(data)).hasMessageContaining("mixes a backup");
        assertThatThrownBy(() -> HttpNode.start(target.resolve("data"))).hasMessageContaining("inside the backup");
        assertThat(target.resolve("data")).doesNotExist();
    }

    @Test
    void aFirstBackupThatFailsLeavesNothing() throws IOException, InterruptedException {
        assertThat(failure("127.0.0.1:1", target)).contains("No HTTP response");

        assertThat(target).doesNotExist();
    }

    @Test
    void keepsExpiredRecordsThroughARestartUntilTheyAreReleased() throws Exception {
        try (HttpNode node = HttpNode.start(data, "log.retention.check.interval.ms", "3600000")) {
            for (String topic : List.of("orders", "witness")) {
                createTopic(node.bootstrap(), topic, 1, Map.of());
            }
            try (var producer = Clients.producer(node.bootstrap(), Map.of())) {
                long monthAgoMs = SystemClock.INSTANCE.nowMs() - 30 * 86_400_000L;
                for (String value : numberedValues(0, 10, 10)) {
                    producer.send(new ProducerRecord<>("orders", 0, monthAgoMs, "key", value))
                            .get();
                }
            }
            produce(node.bootstrap(), "witness", numberedValues(0, 1, 10));
            backUp(http(node), target);
        }
        assertThat(restore(0, restored)).contains("10 records (of orders) and 0 committed offsets", "7 d");
        assertOrders(restored, 10, "log.retention.check.interval.ms", "20");

        try (HttpNode node = HttpNode.start(restored, "log.retention.check.interval.ms", "20");
                Admin admin = Clients.admin(node.bootstrap())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "witness"),
                            List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            Await.until(
                    "retention has run", () -> Files.notExists(restored.resolve(SEGMENT.replace("orders", "witness"))));
            assertThat(CommittedReader.read(node.bootstrap(), "orders", 1)).hasSize(10);
            assertThat(node.http().get("/admin/alerts").body()).contains("restored_data_expired");

            assertThat(run(0, "restore", "release", "--yes", "--http", http(node)))
                    .contains("Released 10 records");

            Await.until("the records are deleted", () -> Files.notExists(restored.resolve(SEGMENT)));
        }
    }
}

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

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.server.port.SecureListenerSetup;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTest {
    private static final String SEGMENT = "orders-0/00000000000000000000.log";

    private final Path home;
    private final Path data;
    private final Path target;

    BackupCommandTest(@TempDir Path home) {
        this.home = home;
        this.data = home.resolve("data");
        this.target = home.resolve("backup");
    }

    @Test
    void copiesAllLogDirectoriesDeletedTopicsAndSecretsIntoOneDirectoryThatStarts() throws Exception {
        Files.writeString(Files.createDirectories(data.resolve("secrets")).resolve("node.pem"), "key");
        try (HttpNode node = HttpNode.start(data, "log.dirs", data + "," + home.resolve("second"))) {
            for (String topic : List.of("orders", "payments", "deleted")) {
                createTopic(node.bootstrap(), topic, 1, Map.of());
                produce(node.bootstrap(), topic, numberedValues(0, 10, 10));
            }
            assertThat(node.http().delete("/admin/topics/deleted").status()).isEqualTo(200);

            backUp(http(node), target);

            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
            assertThat(node.http().get("/metrics").body())
                    .containsPattern("millrace_backup_timestamp_seconds(\\{.*})? [1-9]");
        }
        try (Stream<Path> files = Files.walk(target)) {
            assertThat(files.filter(file -> !file.startsWith(target.resolve("millrace.backup"))))
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
        assertThatThrownBy(() -> HttpNode.start(target, "log.dirs", target + "," + home.resolve("second")))
                .hasMessageContaining("other directories in log.dirs have data");
        try (HttpNode restored = HttpNode.start(target)) {
            run(0, "topic", "restore", "deleted", "--http", http(restored));
            for (String topic : List.of("orders", "payments", "deleted")) {
                assertThat(CommittedReader.read(restored.bootstrap(), topic, 1)).isEqualTo(numberedValues(0, 10, 10));
            }
            assertThat(restored.http().get("/admin/alerts").json().getJsonArray("alerts"))
                    .isEmpty();
            assertThat(target.resolve("secrets/node.pem")).hasContent("key");
            assertThat(failure(http(restored), target)).contains("is the data directory of a broker");
        }
    }

    @Test
    void aStartThatFailsOnItsConfigLeavesTheBackupAsItWas() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            backUp(http(node), target);
        }
        Map<Path, Integer> before = contentHashes(target);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            String missing = home.resolve("missing.p12").toString();
            Map<String, ThrowingCallable> starts = Map.of(
                    "missing.p12",
                    () -> HttpNode.start(target, "ssl.keystore.location", missing, "listeners", "SSL://127.0.0.1:0"),
                    "schema.registry.port",
                    () -> HttpNode.start(target, "schema.registry.port", port),
                    "is for a cluster",
                    () -> HttpNode.start(target, "cluster", "127.0.0.1:" + port),
                    "listeners=",
                    () -> SecureListenerSetup.of("127.0.0.1:" + port)
                            .prepare(
                                    BrokerConfig.defaults().with("log.dirs", target.toString()), SystemClock.INSTANCE));

            starts.forEach((cause, start) -> {
                assertThatThrownBy(start).hasMessageContaining(cause);
                assertThat(contentHashes(target)).as(cause).isEqualTo(before);
            });
        }
    }

    @Test
    void copiesOnlyWhatIsNewOrCorruptAlsoAfterARestart() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 300, 10_000));
            assertThat(copied(node)).isGreaterThan(3_000_000);

            produce(node.bootstrap(), "orders", numberedValues(300, 301, 10_000));
            assertThat(copied(node)).isBetween(10_000L, 15_000L);
        }
        try (HttpNode node = HttpNode.start(data)) {
            assertThat(copied(node)).isLessThan(5_000);

            flipLastByte(target.resolve(SEGMENT));
            assertThat(run(1, "backup", "--verify", target.toString()))
                    .contains(SEGMENT + " does not match its checksum");
            Files.delete(target.resolve(SEGMENT));
            assertThat(copied(node)).isGreaterThan(3_000_000);
            assertThat(run(1, "backup", "--verify", target.toString()))
                    .contains("  millrace.older/", "--keep")
                    .doesNotContain("  " + SEGMENT);
            run(0, "backup", target.toString(), "--keep", "1", "--http", http(node));
        }
        verify(target);
        assertThat(target.resolve(SEGMENT)).hasSameBinaryContentAs(data.resolve(SEGMENT));
    }

    @Test
    void aSnapshotKeepsTheRecordsOfATopicThatIsPurgedAndCreatedAgain() throws Exception {
        try (HttpNode node =
                HttpNode.start(data, "log.segment.delete.delay.ms", "0", "deleted.topics.retention.ms", "0")) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", List.of("first"));
            backUp(http(node), target);
            HttpProbe http = HttpProbe.unvalidated(node.http().uri().toString());
            JsonObject snapshot = http.post("/admin/backups", "").json();
            var files = snapshot.getJsonArray("files");
            int index = IntStream.range(0, files.size())
                    .filter(each -> files.getJsonObject(each).getString("name").equals(SEGMENT))
                    .findFirst()
                    .orElseThrow();
            String file = "/admin/backups/" + snapshot.getString("id") + "/files/" + index + "?length=";
            long sizeBytes = files.getJsonObject(index).getLong("size_bytes");

            http.delete("/admin/topics/orders");
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", List.of("other"));

            assertThat(http.get(file + sizeBytes).body()).contains("first");
            assertThat(http.get(file + (sizeBytes + 1)).status()).isEqualTo(400);
            backUp(http(node), target);
            assertThat(Files.readString(target.resolve(SEGMENT), StandardCharsets.ISO_8859_1))
                    .contains("other");
            IntStream.range(0, 4).forEach(abandoned -> http.post("/admin/backups", ""));
            assertThat(http.get(file + sizeBytes).body()).contains("no longer in progress");
            backUp(http(node), target);
        }
    }

    @Test
    void rejectsATargetOrASourceThatWouldCostData() throws Exception {
        Path occupied = Files.createDirectories(home.resolve("occupied"));
        Files.writeString(occupied.resolve("notes.txt"), "mine");
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            backUp(http(node), target);

            assertThat(failure(http(node), occupied)).contains("is not a backup");
            assertThat(failure(http(node), data)).contains("is the data directory of a broker");
            assertThat(failure(http(node), data.resolve("backup"))).contains("inside the data directory");
            assertThat(failure(
                            http(node),
                            Files.createSymbolicLink(home.resolve("link"), data).resolve("backup")))
                    .contains("inside the data directory");
            assertThat(failure(http(node), home.resolve("unmounted/backup"))).contains("disk is mounted");
            assertThat(run(2, "backup", "s3://bucket/backup", "--http", http(node)))
                    .contains("local or mounted directory");
            assertThat(failure(node.bootstrap(), target)).contains("Set --http").doesNotContain("outcome is unknown");
            assertThat(occupied.toFile().list()).containsExactly("notes.txt");
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
        }
        try (HttpNode other = HttpNode.start(home.resolve("other"))) {
            assertThat(failure(http(other), target)).contains("a backup of another broker");
        }
        verify(target);
    }

    @Test
    void corruptRecordsAndOfflinePartitionsDoNotReplaceAGoodBackup() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            backUp(http(node), target);
        }
        byte[] good = Files.readAllBytes(target.resolve(SEGMENT));

        flipLastByte(data.resolve(SEGMENT));
        try (HttpNode node = HttpNode.start(data)) {
            assertThat(failure(http(node), target))
                    .contains("corrupt records in orders-0", "replace that file with " + target.resolve(SEGMENT));
        }
        Files.move(data.resolve("orders-0"), home.resolve("lost"));
        try (HttpNode node = HttpNode.start(data)) {
            assertThat(failure(http(node), target)).contains("offline partitions orders-0");
        }

        verify(target);
        assertThat(target.resolve(SEGMENT)).hasBinaryContent(good);
    }

    @Test
    void aBrokerThatHasLostRecordsOrWasRestoredDoesNotReplaceALaterBackup() throws Exception {
        Path earlier = home.resolve("earlier");
        long earlierBytes;
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            backUp(http(node), earlier);
            earlierBytes = Files.size(earlier.resolve(SEGMENT));
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));
            backUp(http(node), target);
        }
        byte[] good = Files.readAllBytes(target.resolve(SEGMENT));

        Files.write(data.resolve(SEGMENT), Arrays.copyOf(good, (int) earlierBytes));
        try (HttpNode node = HttpNode.start(data)) {
            assertThat(failure(http(node), target)).contains("has lost records of orders-0");
            produce(node.bootstrap(), "orders", numberedValues(20, 50, 10));
            assertThat(failure(http(node), target)).contains("started with records missing");
            backUp(http(node), home.resolve("new"));
            backUp(http(node), home.resolve("new"));
        }
        try (HttpNode restored = HttpNode.start(earlier)) {
            produce(restored.bootstrap(), "orders", numberedValues(20, 50, 10));
            assertThat(failure(http(restored), target)).contains("replaced, restored or moved");
        }

        assertThat(target.resolve(SEGMENT)).hasBinaryContent(good);
    }

    @Test
    void doesNotAppendToAFileWithAnotherHardLink() throws Exception {
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 10, 10));
            backUp(http(node), target);
            Path link = Files.createLink(home.resolve("monday.log"), target.resolve(SEGMENT));
            byte[] monday = Files.readAllBytes(link);
            produce(node.bootstrap(), "orders", numberedValues(10, 20, 10));

            backUp(http(node), target);

            assertThat(link).hasBinaryContent(monday);
            assertThat(Files.size(target.resolve(SEGMENT))).isGreaterThan(monday.length);
        }
        verify(target);
    }

    @Test
    void warnsOfATargetThatLooksLikeAnUnmountedDisk() throws Exception {
        try (HttpNode node = HttpNode.start(data);
                ChildProcess command = InProcessCommand.run("backup", target.toString(), "--http", http(node))) {
            assertThat(command.awaitExit(Await.PATIENCE)).isZero();
            assertThat(command.stderr()).contains("had no earlier backup", "seems to be on a disk of the broker");
        }
    }

    @Test
    void needsAnAdministratorAndForTheSecretsASuperUser() throws Exception {
        Files.writeString(Files.createDirectories(data.resolve("secrets")).resolve("authority.pem"), "key");
        try (HttpNode node = HttpNode.start(
                data,
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"a\" user_bob=\"b\";",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "http.login",
                "true",
                "super.users",
                "User:ann")) {
            assertThat(failure("bob:b@" + http(node), target)).contains("not authorized to ALTER");

            try (Admin admin = Admin.create(
                    Map.of(
                            "bootstrap.servers",
                            node.bootstrap().split(" ", 2)[0],
                            "security.protocol",
                            "SASL_PLAINTEXT",
                            "sasl.mechanism",
                            "PLAIN",
                            "sasl.jaas.config",
                            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann\" password=\"a\";"))) {
                admin.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                                new AccessControlEntry("User:bob", "*", AclOperation.ALTER, AclPermissionType.ALLOW))))
                        .all()
                        .get();
            }
            assertThat(run(0, "backup", target.toString(), "--http", "bob:b@" + http(node)))
                    .contains("only a super user");
            assertThat(target.resolve("secrets")).doesNotExist();

            backUp("ann:a@" + http(node), target);
            assertThat(failure("bob:b@" + http(node), target)).contains("as a super user");
            assertThat(target.resolve("secrets/authority.pem")).hasContent("key");
        }
        verify(target);
    }

    @Test
    void waitsForABrokerThatHasMemoryForOnlyOneResponse() throws Exception {
        try (HttpNode node = HttpNode.start(data, "http.max.buffered.bytes", "1048576")) {
            createTopic(node.bootstrap(), "orders", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 200, 100_000));

            backUp(http(node), target);
        }
        assertThat(Files.mismatch(target.resolve(SEGMENT), data.resolve(SEGMENT)))
                .isEqualTo(-1);
    }

    @Test
    void aReadOnlyApiGivesNoBackup() throws Exception {
        try (HttpNode node = HttpNode.start(data, "http.read.only", "true")) {
            assertThat(failure(http(node), target)).contains("read-only");
        }
    }

    private long copied(HttpNode node) throws IOException, InterruptedException {
        return backUp(http(node), target).getLong("copied_bytes");
    }

    private static void flipLastByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
    }
}

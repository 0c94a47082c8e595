package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static io.millrace.feature.backup.Backups.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import io.millrace.testkit.TableReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores the backup of three brokers to two, with the data that is not in the log of an ordinary topic. */
@Tag("slow")
@Tag("long")
@RequiresFeature({"iceberg", "tiering"})
class ClusterBackupOfFeaturesIT {
    private static final List<String> FIRST = numberedValues(0, 10, 10);

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void fewerBrokersHaveTheTieredDeletedAndRenamedTopicsAndTheTables(@TempDir Path home) throws Exception {
        Path target = home.resolve("backup");
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")))) {
            store.start();
            Map<String, String> settings = new HashMap<>(SmallInternalTopics.and(StoreServer.settings(store.url())));
            settings.put("remote.log.manager.task.interval.ms", "200");
            settings.put("log.retention.check.interval.ms", "200");
            Uuid renamedId;
            try (FatJarCluster original = new FatJarCluster(home.resolve("original"), 3, settings)) {
                original.start(1, 2, 3);
                fill(original);
                String http = original.node(1).http();
                run(0, "backup", target.toString(), "--keep", "2", "--http", http);
                try (Admin admin = Clients.admin(original.bootstrap())) {
                    admin.deleteTopics(List.of("deleted", "old-name")).all().get();
                }
                run(0, "topic", "restore", "old-name", "--as", "renamed", "--http", http);
                renamedId = idOfRenamed(original);
                assertThat(run(
                                0,
                                "backup",
                                target.toString(),
                                "--keep",
                                "2",
                                "--http",
                                original.node(2).http()))
                        .doesNotContain("deleted topics");
                upload(original, 10, 20);
            }
            for (String key : store.keys()) {
                if (key.contains("/p/")) { // The heartbeats of the original.
                    Files.setLastModifiedTime(
                            store.object(key), FileTime.fromMillis(SystemClock.INSTANCE.nowMs() - 600_000));
                }
            }
            Backups.verify(target);
            try (FatJarCluster restored = new FatJarCluster(home.resolve("restored"), 2, settings)) {
                restore(target, restored.node(1));
                restored.start(2, 1);
                check(restored);
                assertThat(idOfRenamed(restored)).isEqualTo(renamedId);
            }
        }
    }

    private static void fill(FatJarCluster cluster) throws Exception {
        cluster.createTopics(
                topic("tiered", 2, 3).configs(Map.of("remote.storage.enable", "true", "local.retention.ms", "1")),
                topic("rows", 3, 2).configs(Map.of("table.enable", "true", "table.max.lag.ms", "1000")),
                topic("deleted", 3, 2),
                topic("old-name", 2, 3),
                topic("single", 3),
                topic("other-single", 2));
        for (String name : List.of("rows", "old-name", "single", "other-single")) {
            produce(cluster.bootstrap(), name, FIRST);
        }
        try (var producer = Clients.producer(cluster.bootstrap(), Map.of("transactional.id", "aborts"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("deleted", 0, "key", "aborted")).get();
            producer.abortTransaction();
        }
        produce(cluster.bootstrap(), "deleted", FIRST);
        upload(cluster, 0, 10);
        awaitRows(cluster.node(3));
    }

    private static NewTopic topic(String name, Integer... replicas) {
        return new NewTopic(name, Map.of(0, List.of(replicas)));
    }

    private static void upload(FatJarCluster cluster, int from, int toExclusive) throws Exception {
        produce(cluster.bootstrap(), "tiered", numberedValues(from, toExclusive, 10));
        Path log = cluster.node(2).logDir().resolve("tiered-0");
        Await.until(
                "the records are only in the bucket",
                () -> List.of(log.toFile().list((directory, name) -> name.endsWith(".log")))
                        .equals(List.of("000000000000000000" + toExclusive + ".log")));
    }

    private static void restore(Path target, FatJarNode first) throws Exception {
        Backups.restore(
                0,
                target,
                Stream.of(first.startArguments())
                        .dropWhile(argument -> !argument.equals("--set"))
                        .toArray(String[]::new));
        Files.delete(first.logDir().resolve("millrace.bucket"));
    }

    private static void check(FatJarCluster cluster) throws Exception {
        run(0, "topic", "restore", "deleted", "--http", cluster.node(2).http());
        for (String name : List.of("deleted", "renamed", "single", "other-single")) {
            cluster.awaitInSync(name);
            assertThat(CommittedReader.read(cluster.bootstrap(), name, 1))
                    .as(name)
                    .isEqualTo(FIRST);
        }
        cluster.awaitInSync("tiered");
        produce(cluster.bootstrap(), "tiered", numberedValues(20, 30, 10));
        assertThat(CommittedReader.read(cluster.bootstrap(), "tiered", 1)).isEqualTo(numberedValues(0, 30, 10));
        awaitRows(cluster.node(2));
    }

    private static void awaitRows(FatJarNode node) throws Exception {
        try (TableReader tables = TableReader.start(node.http())) {
            Await.untilAsserted(
                    "the table has its rows",
                    () -> assertThat(tables.rows("rows")).hasSize(10));
        }
    }

    private static Uuid idOfRenamed(FatJarCluster cluster) throws Exception {
        cluster.awaitInSync("renamed");
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            return admin.describeTopics(List.of("renamed"))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .topicId();
        }
    }
}

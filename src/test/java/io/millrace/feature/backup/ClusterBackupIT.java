package io.millrace.feature.backup;

import static io.millrace.feature.backup.BackupModelIT.CONFIGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.TestFiles;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats the backup of three brokers under transactions, compaction, retention and kills. Each must restore with the state of one
 * instant, and every sixth is restored to three brokers.
 */
@Tag("slow")
@Tag("fault")
class ClusterBackupIT {
    private static final int BACKUPS = Rounds.of("millrace.cluster.backups", 3, 30);
    private static final Map<String, String> SETTINGS = SmallInternalTopics.and(Map.of(
            "min.insync.replicas", "2",
            "log.cleaner.backoff.ms", "200",
            "log.retention.check.interval.ms", "200",
            "log.segment.delete.delay.ms", "0"));

    private final Path home;
    private final Path target;
    private final Random random = Seeds.random("ClusterBackupIT", 0);

    ClusterBackupIT(@TempDir Path home) {
        this.home = home;
        this.target = home.resolve("backup");
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void everyBackupRestoresWithTheStateOfOneInstant() throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home.resolve("original"), 3, SETTINGS)) {
            cluster.start(1, 2, 3);
            cluster.createTopics(Workload.TOPICS.stream()
                    .map(topic -> new NewTopic(topic, Workload.PARTITIONS, (short) 3).configs(CONFIGS.get(topic)))
                    .toArray(NewTopic[]::new));
            cluster.createTopics(new NewTopic("narrow", Map.of(0, List.of(2, 3))));
            try (Workload first = new Workload(cluster.bootstrap(), "first", true, random.nextLong());
                    Workload second = new Workload(cluster.bootstrap(), "second", true, random.nextLong());
                    Workload plain = new Workload(cluster.bootstrap(), "plain", false, random.nextLong())) {
                for (int round = 0; round < BACKUPS; round++) {
                    backUpAndCheck(cluster, List.of(first, second, plain), round);
                }
            }
            takesAPartitionFromAFollowerIfItsLeaderIsCorrupt(cluster);
        }
    }

    private void takesAPartitionFromAFollowerIfItsLeaderIsCorrupt(FatJarCluster cluster) throws Exception {
        cluster.createTopics(
                new NewTopic("damaged", Map.of(0, List.of(1, 2, 3))).configs(Map.of("segment.bytes", "1048576")));
        List<String> values = Backups.values(0, 4, 400_000);
        Backups.produce(cluster.bootstrap(), "damaged", values);
        cluster.awaitInSync("damaged");
        try (RandomAccessFile sealed = new RandomAccessFile(
                cluster.node(1)
                        .logDir()
                        .resolve("damaged-0/00000000000000000000.log")
                        .toFile(),
                "rw")) {
            sealed.seek(1_000);
            sealed.write('x');
        }

        try (ChildProcess command = InProcessCommand.run(
                "backup", target.toString(), "--http", cluster.node(2).http())) {
            assertThat(command.awaitExit(Await.PATIENCE.multipliedBy(3)))
                    .as(command::story)
                    .isZero();
            assertThat(command.stderr()).contains("Broker 1 has corrupt records in damaged-0", "from another replica");
        }

        Backups.restore(0, target, "--data", home.resolve("repaired").toString());
        try (HttpNode restored = HttpNode.start(home.resolve("repaired"))) {
            assertThat(CommittedReader.read(restored.bootstrap(), "damaged", 1)).isEqualTo(values);
        }
    }

    private void backUpAndCheck(FatJarCluster cluster, List<Workload> clients, int round) throws Exception {
        int asked = 1 + random.nextInt(3);
        FatJarNode victim = cluster.node(1 + (asked + random.nextInt(2)) % 3);
        clients.forEach(Workload::start);
        clients.get(0).awaitSteps(2 + random.nextInt(4));
        List<Integer> done =
                clients.stream().map(client -> client.steps().size()).toList();
        if (round % 3 == 1) {
            victim.kill(); // The backup begins before its partitions have new leaders.
        }

        Backups.run(
                0,
                "backup",
                target.toString(),
                "--keep",
                "2",
                "--http",
                cluster.node(asked).http());

        if (!victim.isRunning()) {
            victim.start();
        }
        for (Workload client : clients) {
            client.stop();
        }
        Backups.verify(target);
        if (round % 6 == 2) {
            checkOnThreeBrokers(clients, done, home.resolve("restored-" + round));
        } else {
            checkOnOneBroker(clients, done, home.resolve("restored-" + round));
        }
        awaitAllInSync(cluster);
        System.out.println("Restored backup " + (round + 1) + " of " + BACKUPS + ", steps: " + done);
    }

    private void checkOnOneBroker(List<Workload> clients, List<Integer> done, Path directory) throws Exception {
        Backups.restore(0, target, "--data", directory.toString());
        try (HttpNode restored = HttpNode.start(directory)) {
            new RestoredState(restored.bootstrap(), clients).check(done, CONFIGS);
        }
        TestFiles.removeTree(directory);
    }

    private void checkOnThreeBrokers(List<Workload> clients, List<Integer> done, Path directory) throws Exception {
        try (FatJarCluster restored = new FatJarCluster(directory, 3, SETTINGS)) {
            FatJarNode first = restored.node(1);
            Backups.restore(
                    0, target, "--data", first.logDir().toString(), "--set", "cluster=" + first.setting("cluster"));
            restored.start(3, 2, 1);

            Map<String, TopicDescription> topics = awaitAllInSync(restored);

            topics.forEach((name, topic) -> assertThat(topic.partitions())
                    .as(name)
                    .allSatisfy(partition -> assertThat(partition.replicas()).hasSize(name.equals("narrow") ? 2 : 3)));
            first.kill(); // The others must have everything.
            new RestoredState(restored.bootstrap(), clients).check(done, CONFIGS);
        }
        TestFiles.removeTree(directory);
    }

    private static Map<String, TopicDescription> awaitAllInSync(FatJarCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            Await.until(
                    "all brokers are active, and no replica is being moved",
                    Await.PATIENCE.multipliedBy(3),
                    () -> admin.describeCluster().nodes().get().size() == 3
                            && admin.listPartitionReassignments()
                                    .reassignments()
                                    .get()
                                    .isEmpty());
            var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            names.forEach(cluster::awaitInSync);
            return admin.describeTopics(names).allTopicNames().get();
        }
    }
}

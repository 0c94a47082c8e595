package io.millrace.feature.backup;

import static io.millrace.feature.backup.BackupModelIT.CONFIGS;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.ExpectedErrors;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.TestFiles;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats the backup of three brokers from {@code cluster init} under transactions, queues, schedules, compaction and retention, while brokers
 * are killed and leaders change. Each must restore with the state of one instant, and every sixth is restored to three brokers.
 */
@RequiresFeature({"queues", "schedules"})
@Tag("slow")
@Tag("fault")
@ExpectedErrors("^AuditEventQueue: The audit log cannot be written to the audit topic") // Its leader is killed.
class ClusterBackupIT {
    private static final int BACKUPS = Rounds.of("millrace.cluster.backups", 3, 30);
    private static final Map<String, String> SETTINGS = SmallInternalTopics.and(Map.of(
            "log.cleaner.backoff.ms", "200",
            "log.retention.check.interval.ms", "200",
            "log.segment.delete.delay.ms", "0"));

    private enum Fault {
        LEADER_CHANGE,
        KILL_OTHER_BROKER,
        KILL_COORDINATOR,
        NONE,
        BROKER_DOWN
    }

    /** Checks a restored backup. */
    private interface Check {
        void run(Connection restored) throws Exception;
    }

    private final Path home;
    private final Path config;
    private final Path target;
    private final Random random = Seeds.random("ClusterBackupIT", 0);

    ClusterBackupIT(@TempDir Path home) {
        this.home = home;
        this.config = home.resolve("production");
        this.target = home.resolve("backup");
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void everyBackupRestoresWithTheStateOfOneInstant() throws Exception {
        InitializedCluster.writeConfig(config);
        try (InitializedCluster cluster = new InitializedCluster(config, home.resolve("original"), SETTINGS)) {
            cluster.start(1, 2, 3);
            prepare(cluster);
            Connection application = cluster.as("app", "secret");
            try (Workload first = new Workload(application, "first", true, random.nextLong());
                    Workload second = new Workload(application, "second", true, random.nextLong());
                    Workload plain = new Workload(application, "plain", false, random.nextLong());
                    JobWorkload jobs = new JobWorkload(application)) {
                for (int round = 0; round < BACKUPS; round++) {
                    backUpAndCheck(cluster, List.of(first, second, plain), jobs, round);
                }
            }
            takesAPartitionFromAFollowerIfItsLeaderIsCorrupt(cluster);
        }
    }

    private static void prepare(InitializedCluster cluster) throws Exception {
        try (Admin admin = cluster.asAdmin().admin()) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "app", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret")))
                    .all()
                    .get();
            admin.createAcls(Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                            .map(type -> new AclBinding(
                                    new ResourcePattern(type, "*", PatternType.LITERAL),
                                    new AccessControlEntry("User:app", "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                            .toList())
                    .all()
                    .get();
            List<NewTopic> topics = new ArrayList<>(List.of(
                    new NewTopic("narrow", Map.of(0, List.of(2, 3))),
                    new NewTopic("damaged", Map.of(0, List.of(1, 2, 3))).configs(Map.of("segment.bytes", "1048576")),
                    topic(JobWorkload.JOBS),
                    topic(JobWorkload.REMINDERS)));
            Workload.TOPICS.forEach(name -> topics.add(topic(name).configs(CONFIGS.get(name))));
            admin.createTopics(topics).all().get();
            admin.createTopics(List.of(
                            topic(JobWorkload.SCHEDULE).configs(Map.of("schedule.target", JobWorkload.REMINDERS))))
                    .all()
                    .get();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, JobWorkload.GROUP),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        cluster.awaitAllInSync();
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Workload.PARTITIONS, (short) 3);
    }

    private void takesAPartitionFromAFollowerIfItsLeaderIsCorrupt(InitializedCluster cluster) throws Exception {
        List<String> values = Backups.numberedValues(0, 4, 400_000);
        try (var producer = cluster.asAdmin().producer(Map.of())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("damaged", value)).get();
            }
        }
        int leader = cluster.awaitAllInSync().values().stream()
                .filter(topic -> topic.name().equals("damaged"))
                .mapToInt(topic -> topic.partitions().get(0).leader().id())
                .sum();
        try (RandomAccessFile sealed = new RandomAccessFile(
                cluster.node(leader)
                        .logDir()
                        .resolve("damaged-0/00000000000000000000.log")
                        .toFile(),
                "rw")) {
            sealed.seek(1_000);
            sealed.write('x');
        }

        try (ChildProcess command = InProcessCommand.run(cluster.command(2, "backup", target.toString()))) {
            assertThat(command.awaitExit(Await.PATIENCE.multipliedBy(3)))
                    .as(command::story)
                    .isZero();
            assertThat(command.stderr())
                    .contains("Broker " + leader + " has corrupt records in damaged-0", "from another replica");
        }

        Backups.restore(0, target, "--data", home.resolve("repaired").toString());
        try (HttpNode restored = HttpNode.start(home.resolve("repaired"), "authorizer.class.name", "none")) {
            assertThat(CommittedReader.read(restored.bootstrap(), "damaged", 1)).isEqualTo(values);
        }
    }

    private void backUpAndCheck(InitializedCluster cluster, List<Workload> clients, JobWorkload jobs, int round)
            throws Exception {
        Fault fault = Fault.values()[round % Fault.values().length];
        jobs.start();
        clients.forEach(Workload::start);
        JobWorkload.Progress progress = jobs.awaitProgress();
        clients.get(0).awaitSteps(1 + random.nextInt(3));
        List<Integer> done =
                clients.stream().map(client -> client.steps().size()).toList();

        String outcome = backUp(cluster, fault);

        Set<Integer> received = jobs.received();
        cluster.start(IntStream.of(1, 2, 3)
                .filter(id -> !cluster.node(id).isRunning())
                .toArray());
        jobs.stop();
        for (Workload client : clients) {
            client.stop();
        }
        Backups.verify(target);
        Check check = restored -> {
            new RestoredState(restored, clients).check(done, CONFIGS);
            JobWorkload.check(restored, progress, received);
        };
        Path directory = home.resolve("restored-" + round);
        if (round % 6 == 2) {
            checkOnThreeBrokers(directory, check);
        } else {
            Backups.restore(0, target, "--data", directory.toString());
            try (HttpNode restored = HttpNode.start(directory, "authorizer.class.name", "none")) {
                check.run(Backups.connectionTo(restored));
            }
        }
        TestFiles.removeTree(directory);
        cluster.awaitAllInSync();
        System.out.println(Instant.ofEpochMilli(SystemClock.INSTANCE.nowMs()) + " Restored backup " + (round + 1)
                + " of " + BACKUPS + ": " + fault + " " + outcome + ", steps: " + done + ", jobs: " + progress.steps());
    }

    /** Causes the fault around the instant or during the transfer, and describes what happened. */
    private String backUp(InitializedCluster cluster, Fault fault) throws Exception {
        int asked = 1 + random.nextInt(3);
        int other = 1 + (asked + random.nextInt(2)) % 3;
        String[] arguments = {"backup", target.toString(), "--keep", "2"};
        if (fault == Fault.BROKER_DOWN) {
            cluster.node(other).kill(); // The backup begins before its partitions have new leaders.
        }
        try (Admin admin = cluster.asAdmin().admin()) {
            Set<TopicPartition> elected = fault == Fault.LEADER_CHANGE ? preferFollowers(cluster, admin) : Set.of();
            try (ChildProcess command = InProcessCommand.run(cluster.command(asked, arguments))) {
                long dueMs = SystemClock.INSTANCE.monotonicMs() + (random.nextBoolean() ? random.nextInt(300) : 60_000);
                while (command.isAlive()
                        && SystemClock.INSTANCE.monotonicMs() < dueMs
                        && !Files.exists(target.resolve("millrace.backup/staging"))) {
                    LockSupport.parkNanos(100_000);
                }
                String when = command.isAlive() ? "during the backup" : "after the backup";
                if (fault == Fault.LEADER_CHANGE) {
                    admin.electLeaders(ElectionType.PREFERRED, elected)
                            .partitions()
                            .get();
                } else if (fault == Fault.KILL_OTHER_BROKER || fault == Fault.KILL_COORDINATOR) {
                    cluster.node(fault == Fault.KILL_COORDINATOR ? asked : other)
                            .kill();
                }
                if (command.awaitExit(Await.PATIENCE.multipliedBy(3)) == 0) {
                    return when + (command.stderr().contains("later instant") ? ", which continued" : "");
                }
                assertThat(fault).as(command::story).isEqualTo(Fault.KILL_COORDINATOR);
            }
        }
        Backups.verify(target);
        Backups.run(0, cluster.command(other, arguments));
        return "during the backup, which was repeated on another broker";
    }

    /** Reorders the replicas, so that an election changes the leader of every partition that the clients use. */
    private static Set<TopicPartition> preferFollowers(InitializedCluster cluster, Admin admin) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        cluster.awaitAllInSync()
                .forEach((name, topic) -> topic.partitions().forEach(partition -> {
                    List<Integer> replicas = new ArrayList<>(
                            partition.replicas().stream().map(Node::id).toList());
                    Collections.rotate(
                            replicas, -1 - replicas.indexOf(partition.leader().id()));
                    orders.put(
                            new TopicPartition(name, partition.partition()),
                            Optional.of(new NewPartitionReassignment(replicas)));
                }));
        admin.alterPartitionReassignments(orders).all().get();
        return orders.keySet();
    }

    private void checkOnThreeBrokers(Path directory, Check check) throws Exception {
        try (InitializedCluster restored = new InitializedCluster(config, directory, SETTINGS)) {
            FatJarNode first = restored.node(1);
            Backups.restore(0, target, Stream.of(first.startArguments()).skip(1).toArray(String[]::new));
            restored.start(3, 2, 1);

            Map<String, TopicDescription> topics = restored.awaitAllInSync();

            topics.forEach((name, topic) -> assertThat(topic.partitions())
                    .as(name)
                    .allSatisfy(partition -> assertThat(partition.replicas()).hasSize(name.equals("narrow") ? 2 : 3)));
            first.kill(); // The others must have everything.
            check.run(restored.as("app", "secret"));
        }
    }
}

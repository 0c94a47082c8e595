package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.history.Verdict;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Upgrades a cluster from an older version to this one under load, and then changes the length of the brokers' address
 * lists: {@code scripts/upgrade-test}. Owned by one thread.
 */
final class UpgradeSuite {
    private static final String TOPIC = "watched";
    private static final String SHORTENED = "shortened";
    private static final int REPLICAS = 3;
    private static final int PARTITIONS = 5;
    private static final int RECORDS_AFTER_UPGRADE = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BETWEEN = Duration.ofSeconds(5);

    private final FatJarCluster nodes;
    private final int count;

    private UpgradeSuite(FatJarCluster nodes, int count) {
        this.nodes = nodes;
        this.count = count;
    }

    /**
     * Arguments: the older jar, this one, an empty directory for the data, the number of brokers, and the plan: {@code
     * rolling}, {@code stop}, {@code kill} or {@code rejected}.
     */
    public static void main(String[] arguments) throws Exception {
        int count = Integer.parseInt(arguments[3]);
        boolean kept;
        try (FatJarCluster nodes = new FatJarCluster(Path.of(arguments[2]), count, Map.of())) {
            kept = new UpgradeSuite(nodes, count)
                    .run(
                            Path.of(arguments[0]).toAbsolutePath(),
                            Path.of(arguments[1]).toAbsolutePath(),
                            arguments[4]);
        }
        System.exit(kept ? 0 : 1);
    }

    private boolean run(Path older, Path newer, String plan) throws Exception {
        for (int id = 1; id <= count; id++) {
            nodes.node(id).setJar(older);
        }
        nodes.start(IntStream.rangeClosed(1, count).toArray());
        nodes.createTopics(
                new NewTopic(TOPIC, PARTITIONS, (short) REPLICAS).configs(Map.of("min.insync.replicas", "2")),
                new NewTopic(SHORTENED, PARTITIONS, (short) REPLICAS));
        try (WatchedLoad load = new WatchedLoad(nodes.bootstrap(), TOPIC, PARTITIONS)) {
            Await.passing(BETWEEN);
            switch (plan) {
                case "rolling" -> {
                    for (int id = 1; id <= count; id++) {
                        upgrade(id, newer);
                    }
                }
                case "stop", "kill" -> upgradeAll(newer, plan.equals("kill"));
                case "rejected" -> {
                    checkRejection(older, newer);
                    checkOlderBrokerCannotJoin(newer);
                    upgradeAll(newer, false);
                }
                default -> throw new IllegalArgumentException("Unknown plan: " + plan);
            }
            load.awaitFlow(RECORDS_AFTER_UPGRADE);
            restartMajority();
            changeLists();
            Verdict verdict = load.stopAndJudge();
            System.out.println(verdict.acknowledged() + " records acknowledged; found: " + verdict.examples());
            return verdict.acknowledged() > 0 && verdict.examples().isEmpty();
        } catch (AssertionError | RuntimeException failed) {
            System.err.println(nodes.story());
            throw failed;
        }
    }

    private void upgrade(int id, Path jar) throws Exception {
        FatJarNode node = nodes.node(id);
        int exitCode = node.terminate(PATIENCE);
        node.setJar(jar);
        nodes.start(id);
        nodes.awaitInSync(TOPIC);
        System.out.println("node " + id + " stopped with " + exitCode + " and is in sync as one of the new version");
        shorten();
        Await.passing(BETWEEN);
    }

    private void upgradeAll(Path jar, boolean kill) throws Exception {
        for (int id = 1; id <= count; id++) {
            if (kill) {
                nodes.node(id).kill();
            } else {
                System.out.println(
                        "broker " + id + " stopped with " + nodes.node(id).terminate(PATIENCE));
            }
            nodes.node(id).setJar(jar);
        }
        nodes.start(IntStream.rangeClosed(1, count).toArray());
        nodes.awaitInSync(TOPIC);
        shorten();
    }

    /** A broker does not start beside brokers from before the previous release, and can return to their version. */
    private void checkRejection(Path older, Path newer) throws Exception {
        FatJarNode node = nodes.node(1);
        node.terminate(PATIENCE);
        node.setJar(newer);

        node.launch();

        assertThat(node.process().awaitExit(PATIENCE)).isEqualTo(1);
        assertThat(node.process().story()).contains("stop all brokers");
        System.out.println(node.process().stderr());
        node.setJar(older);
        nodes.start(1);
        nodes.awaitInSync(TOPIC);
    }

    /** The last broker still has the older version and its data, and exits when it joins the upgraded others. */
    private void checkOlderBrokerCannotJoin(Path newer) throws Exception {
        for (int id = 1; id <= count; id++) {
            nodes.node(id).terminate(PATIENCE);
        }
        IntStream.range(1, count).forEach(id -> nodes.node(id).setJar(newer));
        nodes.start(IntStream.range(1, count).toArray());
        FatJarNode node = nodes.node(count);

        node.launch();

        assertThat(node.process().awaitExit(PATIENCE)).isEqualTo(1);
        assertThat(node.process().story()).contains("newer version");
        System.out.println(node.process().stderr());
    }

    /** Kills all brokers, and checks that a majority starts without the others. */
    private void restartMajority() throws Exception {
        for (int id = 1; id <= count; id++) {
            nodes.node(id).kill();
        }
        int majority = count / 2 + 1;
        nodes.start(IntStream.rangeClosed(1, majority).toArray());
        System.out.println(majority + " nodes began again");
        Await.passing(BETWEEN);
        nodes.start(IntStream.rangeClosed(majority + 1, count).toArray());
        nodes.awaitInSync(TOPIC);
    }

    /** Gives each node a list of five addresses in place of three, or the other way round, while the others have the old one. */
    private void changeLists() throws Exception {
        Stream<String> addresses =
                IntStream.rangeClosed(1, count).mapToObj(id -> nodes.node(id).setting("cluster.listen"));
        Stream<String> nobody = IntStream.of(FreePorts.next(), FreePorts.next()).mapToObj(port -> "127.0.0.1:" + port);
        String list = (count > REPLICAS ? addresses.limit(REPLICAS) : Stream.concat(addresses, nobody))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= count; id++) {
            nodes.node(id).terminate(PATIENCE);
            nodes.node(id).set("cluster", list);
            nodes.start(id);
            nodes.awaitInSync(TOPIC);
            System.out.println("node " + id + " is in sync with the list " + list);
            Await.passing(BETWEEN);
        }
    }

    /** Deletes all records of a topic, each node being the leader of some: replicas of other versions must follow. */
    private void shorten() throws Exception {
        Map<TopicPartition, RecordsToDelete> deletions = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        try (KafkaProducer<String, String> producer = Clients.producer(nodes.bootstrap(), Map.of())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                RecordMetadata last = producer.send(new ProducerRecord<>(SHORTENED, partition, null, "x"))
                        .get();
                TopicPartition place = new TopicPartition(SHORTENED, partition);
                deletions.put(place, RecordsToDelete.beforeOffset(-1));
                ends.put(place, last.offset() + 1);
            }
        }
        try (Admin admin = Clients.admin(nodes.bootstrap())) {
            Instant began = Instant.now();
            Map<TopicPartition, Long> starts = new HashMap<>();
            for (var answer : admin.deleteRecords(deletions).lowWatermarks().entrySet()) {
                starts.put(answer.getKey(), answer.getValue().get().lowWatermark());
            }
            System.out.println("records were deleted in "
                    + Duration.between(began, Instant.now()).toMillis() + " ms");
            if (!starts.equals(ends)) {
                throw new AssertionError("all before " + ends + " was to be deleted, and the answer is " + starts);
            }
        }
    }
}

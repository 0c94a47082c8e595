package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.Rounds;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes from one command, which all stop at once: none of them may wait for a majority that does not come back. */
@Tag("fault")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class DevClusterIT {
    private static final Duration READY_PATIENCE = Duration.ofMinutes(3);
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(90);
    private static final Duration SILENCE = Duration.ofSeconds(4);
    private static final int ROUNDS = Rounds.of("millrace.it.dev.rounds", 6, 20);
    private static final int PARTITIONS = 12;
    private static final int PORTS = 9;

    private final int port = FreePorts.row(PORTS);
    private final String bootstrap = "127.0.0.1:" + port;

    private Path home;
    private ChildProcess cluster;

    @BeforeAll
    void startFirst(@TempDir Path home) throws Exception {
        this.home = home;
        start();
    }

    @AfterAll
    void stop() throws InterruptedException {
        try (ChildProcess running = cluster) {
            running.terminate(STOP_PATIENCE);
        }
    }

    /** Runs first, while there are few partitions to close and to load. */
    @Test
    @Order(1)
    void threeNodesThatStopTogetherHaveEverythingWhenTheyComeBack() throws Exception {
        try (KafkaProducer<String, String> producer = Clients.producer(bootstrap, Map.of("acks", "all"))) {
            producer.send(new ProducerRecord<>("kept", "key", "value")).get();
        }

        cluster.signal("TERM");

        assertThat(cluster.awaitExit(STOP_PATIENCE)).isZero();
        assertThat(cluster.stderr())
                .contains("broker 1| Millrace stopped.", "broker 2| Millrace stopped.", "broker 3| Millrace stopped.");
        assertThat(cluster.stderr()).as("no stack trace").doesNotContain("| \tat ");
        assertThat(cluster.stderr()).as("only this machine comes in").doesNotContain("OPEN");
        start();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, Map.of())) {
            TopicPartition partition = new TopicPartition("kept", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            assertThat(consumer.poll(READY_PATIENCE))
                    .singleElement()
                    .satisfies(record -> assertThat(record.value()).isEqualTo("value"));
        }
    }

    @Test
    void whatOneNodeAnsweredIsKnownToTheOthers() throws Exception {
        try (Admin asked = Clients.admin("127.0.0.1:" + port);
                Admin other = Clients.admin("127.0.0.1:" + (port + 1));
                Admin third = Clients.admin("127.0.0.1:" + (port + 2))) {
            for (int round = 0; round < ROUNDS; round++) {
                String topic = "topic-" + round;
                long beganNanos = System.nanoTime();
                asked.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3)))
                        .all()
                        .get();
                if (Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(SILENCE) > 0) {
                    continue; // A node was silent, which no answer waits for any longer.
                }

                assertThat(partitions(other, topic)).isEqualTo(PARTITIONS);
                assertThat(partitions(third, topic)).isEqualTo(PARTITIONS);
            }
        }
    }

    @Test
    void endsAndSaysWhyWhereOneNodeCannotStart(@TempDir Path otherHome) throws Exception {
        int otherPort = FreePorts.row(PORTS);
        try (ServerSocket taken = new ServerSocket(otherPort + PORTS - 1, 1, InetAddress.getLoopbackAddress());
                ChildProcess failing = run(otherHome, otherPort)) {
            assertThat(failing.awaitExit(STOP_PATIENCE)).isEqualTo(1);
            assertThat(failing.stderr())
                    .contains(
                            "broker 3| millrace: ",
                            taken.getLocalPort() + " (port in use)",
                            "a broker failed to start");
        }
    }

    @Test
    void theDemoKillsALeaderAndCountsTheRecords(@TempDir Path otherHome) throws Exception {
        try (ChildProcess demo = run(otherHome, FreePorts.row(PORTS), "--demo")) {
            assertThat(demo.awaitExit(READY_PATIENCE)).as(demo.story()).isZero();
            assertThat(demo.stdout()).containsSubsequence("SIGKILL", "Read 100,000 records", "none lost");
        }
    }

    private static int partitions(Admin admin, String topic) throws Exception {
        return Objects.requireNonNull(admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic))
                .partitions()
                .size();
    }

    private void start() throws Exception {
        cluster = run(home, port);
        cluster.awaitLine(line -> line.contains("cluster of 3 nodes ready"), READY_PATIENCE);
    }

    private static ChildProcess run(Path home, int port, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "dev-cluster",
                "--data=" + home.resolve("nodes"),
                "--port=" + port,
                "--http-port=" + (port + 3),
                "--cluster-port=" + (port + 6)));
        arguments.addAll(List.of(options));
        return FatJarNode.run(home, arguments.toArray(String[]::new));
    }
}

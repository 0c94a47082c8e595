package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the container image, laid out in a directory and run as processes. */
@Tag("slow")
@Tag("long")
class ImageIT {
    private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";

    private final Path root;

    ImageIT(@TempDir Path root) throws Exception {
        this.root = root;
        InstalledMillrace.succeed(
                "docker/install",
                root.toString(),
                InstalledMillrace.built("millrace.jar").toString());
        Files.delete(root.resolve("opt/millrace/bin/share-classes")); // Otherwise it would run after each start.
    }

    @Test
    void startsAsTestcontainersStartsKafka(@TempDir Path data) throws Exception {
        int port = FreePorts.row(3);
        Map<String, String> environment = new HashMap<>(Map.of(
                "CLUSTER_ID",
                CLUSTER_ID,
                "KAFKA_NODE_ID",
                "5",
                "KAFKA_PROCESS_ROLES",
                "broker,controller",
                "KAFKA_CONTROLLER_LISTENER_NAMES",
                "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_VOTERS",
                "5@localhost:" + (port + 2),
                "KAFKA_LISTENERS",
                "PLAINTEXT://localhost:%s,BROKER://localhost:%s,CONTROLLER://localhost:%s"
                        .formatted(port, port + 1, port + 2),
                "KAFKA_LOG_DIRS",
                data.toString(),
                "KAFKA_HEAP_OPTS",
                "-Xms64m\n-Xmx200m"));
        environment.put("MILLRACE_HTTP_PORT", "-1");
        environment.put("MILLRACE_EXTRA_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        String script = "export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:" + port + "\nexec "
                + root.resolve("etc/kafka/docker/run");

        try (ChildProcess broker = start("entrypoint", environment, "sh", "-c", script);
                Admin admin = Admin.create(Map.of("bootstrap.servers", "localhost:" + port))) {
            broker.awaitLine(line -> line.matches(".*Transitioning from RECOVERY to RUNNING.*"), Await.PATIENCE);

            DescribeClusterResult cluster = admin.describeCluster();
            assertThat(cluster.clusterId().get()).isEqualTo(CLUSTER_ID);
            assertThat(cluster.nodes().get())
                    .extracting(node -> node.id() + "@" + node.host())
                    .containsExactly("5@127.0.0.1");
            assertThat(Files.readString(Path.of("/proc/" + broker.pid() + "/cmdline")))
                    .contains("-Xmx200m", "-XX:MaxDirectMemorySize=100m");
            assertThat(broker.terminate(Await.PATIENCE)).as(broker::story).isZero();
        }
    }

    @Test
    void readsKafkaVariablesOnlyThroughTheEntryPoint() throws Exception {
        Map<String, String> environment = Map.of("KAFKA_NUM_PARTITIONS", "many");

        try (ChildProcess image = start("entrypoint", environment, "start", "--set", "node.id=none");
                ChildProcess plain = start("millrace", environment, "start", "--set", "node.id=none")) {
            assertThat(image.awaitExit(Await.PATIENCE)).isEqualTo(2);
            assertThat(plain.awaitExit(Await.PATIENCE)).isEqualTo(2);
            assertThat(image.stderr()).contains("node.id", "KAFKA_NUM_PARTITIONS");
            assertThat(plain.stderr()).contains("node.id").doesNotContain("KAFKA_NUM_PARTITIONS");
        }
    }

    @Test
    void joinsABrokerToASingleCombinedNode() throws Exception {
        int port = FreePorts.row(4);
        Map<String, String> shared = Map.of(
                "KAFKA_CONTROLLER_QUORUM_VOTERS",
                "1@127.0.0.1:" + (port + 2),
                "KAFKA_CONTROLLER_LISTENER_NAMES",
                "CONTROLLER",
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR",
                "1",
                "KAFKA_OPTS",
                "-Xmx256m -XX:TieredStopAtLevel=1",
                "MILLRACE_HTTP_PORT",
                "-1");

        try (ChildProcess combined = start(
                        "entrypoint",
                        shared,
                        "start",
                        "--node-id=1",
                        "--data=one",
                        "--set=process.roles=broker,controller",
                        "--set=listeners=PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + (port + 2));
                Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            combined.awaitLine(line -> line.contains(" ready in "), Await.PATIENCE);
            admin.createTopics(List.of(new NewTopic("before", 1, (short) 1)))
                    .all()
                    .get();
            try (ChildProcess broker = start(
                    "entrypoint",
                    shared,
                    "start",
                    "--node-id=2",
                    "--data=two",
                    "--set=process.roles=broker",
                    "--set=listeners=PLAINTEXT://127.0.0.1:" + (port + 1),
                    "--set=cluster.listen=127.0.0.1:" + (port + 3))) {
                broker.awaitLine(line -> line.contains(" ready in "), Await.PATIENCE);

                Await.until(
                        "both brokers are listed",
                        Await.PATIENCE,
                        () -> admin.describeCluster().nodes().get(),
                        nodes -> nodes.size() == 2);
                assertThat(admin.listTopics().names().get()).contains("before");
            }
        }
    }

    private ChildProcess start(String program, Map<String, String> environment, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, root.resolve("opt/millrace/bin").resolve(program).toString());
        return ChildProcess.start(program, command, root, environment);
    }
}

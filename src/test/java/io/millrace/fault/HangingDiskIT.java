package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.power.VolatileDisk;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ExpectedErrors;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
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

/**
 * The disk of a leader hangs without failing, and other brokers take over its partitions. The tests share one cluster, in which broker 1
 * has a second disk that can hang, and broker 2 has only such a disk.
 */
@Tag("fault")
@Tag("root")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@ExpectedErrors("Disk I/O is stalled")
class HangingDiskIT {
    private static final int TWO_DISKS = 1;
    private static final int ONE_DISK = 2;
    private static final int HEALTHY = 3;
    private static final int PARTITIONS = 4;
    private static final int DISK_MEGABYTES = 200;
    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Map<String, String> SETTINGS =
            Map.of("replica.lag.time.max.ms", "3000", "auto.create.topics.enable", "false");
    private static final Map<String, Object> PATIENT =
            Map.of("request.timeout.ms", 5_000, "delivery.timeout.ms", 120_000, "max.block.ms", 120_000);

    private final Map<Integer, VolatileDisk> disks = new HashMap<>();
    private Path home;
    private FatJarCluster cluster;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        this.home = home;
        cluster = new FatJarCluster(home, 3, SETTINGS);
        for (int nodeId : List.of(TWO_DISKS, ONE_DISK)) {
            Path mountPoint = Files.createDirectory(hangingDir(nodeId).getParent());
            disks.put(nodeId, VolatileDisk.mount(mountPoint, DISK_MEGABYTES));
        }
        cluster.node(TWO_DISKS).set("log.dirs", cluster.node(TWO_DISKS).logDir() + "," + hangingDir(TWO_DISKS));
        cluster.node(ONE_DISK).set("log.dirs", hangingDir(ONE_DISK).toString());
        cluster.start(1, 2, 3);
    }

    @AfterAll
    void stop() {
        cluster.close();
        disks.values().forEach(VolatileDisk::close);
    }

    /** Runs first: while both disks are empty, some partitions of a new topic go to the second. */
    @Test
    @Order(1)
    void anotherNodeDecidesWhenASecondDiskOfTheControllerHangsUnderANewTopic() throws Exception {
        String topic = "new";
        makeController(TWO_DISKS);

        disks.get(TWO_DISKS).freeze();
        try (Admin admin = Clients.admin(cluster.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), PATIENT)) {
            var _ = admin.createTopics(List.of(ledBy(TWO_DISKS, topic)));
            writeToAll(producer, topic);

            Await.until("others lead", () -> !leaders(topic).contains(TWO_DISKS));
            Await.untilAsserted("it has left the cluster", () -> {
                assertThat(controller()).isNotEqualTo(TWO_DISKS);
                assertThat(cluster.node(TWO_DISKS).story()).contains("prevents it from applying metadata");
            });
        } finally {
            disks.get(TWO_DISKS).thaw();
        }
        awaitInSync(topic);
    }

    @Test
    @Order(2)
    void othersLeadEverythingOfANodeWhoseOnlyDiskHangs() throws Exception {
        writeWhileDiskHangs(ONE_DISK, "only-disk");
    }

    @Test
    @Order(3)
    void othersLeadWhatIsOnOneDiskOfTwo() throws Exception {
        writeWhileDiskHangs(TWO_DISKS, "second-disk");
    }

    @Test
    @Order(4)
    void aBrokerIsDemotedAndReportedWhileItsDiskIsSlow() throws Exception {
        String topic = "slow";
        cluster.createTopics(ledBy(ONE_DISK, topic));
        String[] report = {
            "Broker " + ONE_DISK + " is demoted", hangingDir(ONE_DISK).toString(), " ms on the other brokers"
        };
        HttpProbe http = new HttpProbe(cluster.node(HEALTHY).http());

        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), PATIENT)) {
            writeToAll(producer, topic);
            disks.get(ONE_DISK).slowDown(Duration.ofMillis(700));

            Await.untilAsserted("the alert is raised, and the broker is in no ISR", () -> {
                writeToAll(producer, topic);
                assertThat(http.get("/admin/alerts").body()).contains(report);
                assertThat(partitions(topic))
                        .noneMatch(partition -> partition.isrNodes().contains(ONE_DISK));
            });
            Await.untilAsserted("the CLI reports it", () -> {
                writeToAll(producer, topic);
                try (ChildProcess status =
                        FatJarNode.run(home, "cluster", "status", "--bootstrap-server", cluster.bootstrap())) {
                    status.awaitExit(Await.PATIENCE);
                    assertThat(status.story()).contains(report);
                }
            });
        } finally {
            disks.get(ONE_DISK).slowDown(Duration.ZERO);
        }
        awaitInSync(topic);
    }

    private Path hangingDir(int nodeId) {
        return home.resolve("disk-" + nodeId).resolve("data");
    }

    /** The broker with the lowest ID succeeds a controller that stops. */
    private void makeController(int wanted) throws Exception {
        int present = controller();
        if (present != wanted) {
            cluster.node(present).terminate(Await.PATIENCE);
            cluster.start(present);
        }
        Await.until("node " + wanted + " is the controller", () -> controller() == wanted);
    }

    private int controller() {
        return FatJarCluster.toldBy(cluster.node(HEALTHY), List.of()).controllerId();
    }

    private static NewTopic ledBy(int leader, String topic) {
        List<Integer> replicas = Stream.of(leader, 1, 2, 3).distinct().toList();
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assignment.put(partition, replicas);
        }
        return new NewTopic(topic, assignment);
    }

    private void writeWhileDiskHangs(int nodeId, String topic) throws Exception {
        List<Integer> ledByIt = Collections.nCopies(PARTITIONS, nodeId);
        cluster.createTopics(ledBy(nodeId, topic));
        moveToHangingDisk(nodeId, topic);
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), PATIENT)) {
            writeToAll(producer, topic);

            disks.get(nodeId).slowDown(FOR_EVER);
            try {
                writeToAll(producer, topic);

                Await.until("others lead", () -> !leaders(topic).equals(ledByIt));
            } finally {
                disks.get(nodeId).slowDown(Duration.ZERO);
            }
            awaitInSync(topic);
            writeToAll(producer, topic);
        }
    }

    private void moveToHangingDisk(int nodeId, String topic) throws Exception {
        String directory = hangingDir(nodeId).toString();
        Map<TopicPartitionReplica, String> places = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            places.put(new TopicPartitionReplica(topic, partition, nodeId), directory);
        }
        try (Admin admin = Clients.admin(cluster.node(nodeId).bootstrap())) {
            admin.alterReplicaLogDirs(places).all().get();
            Await.until(
                    "the topic is on that disk",
                    () -> admin.describeReplicaLogDirs(places.keySet()).all().get().values().stream()
                            .allMatch(place -> directory.equals(place.getCurrentReplicaLogDir())));
        }
    }

    private static void writeToAll(KafkaProducer<String, String> producer, String topic) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, "", "value")).get();
        }
    }

    private List<Integer> leaders(String topic) {
        return partitions(topic).map(MetadataResponsePartition::leaderId).toList();
    }

    private void awaitInSync(String topic) {
        Await.until(
                "all are in sync again",
                () -> partitions(topic)
                                .mapToInt(partition -> partition.isrNodes().size())
                                .sum()
                        == PARTITIONS * 3);
    }

    private Stream<MetadataResponsePartition> partitions(String topic) {
        return FatJarCluster.toldBy(cluster.node(HEALTHY), List.of(topic)).topics().stream()
                .flatMap(described -> described.partitions().stream());
    }
}

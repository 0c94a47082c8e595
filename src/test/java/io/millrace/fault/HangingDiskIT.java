package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.power.VolatileDisk;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of a leader stops to answer, and does not fail either: others take over what lies on it. */
@Tag("fault")
@Tag("root")
class HangingDiskIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int DISK_MEGABYTES = 200;
    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Map<String, String> SETTINGS =
            Map.of("replica.lag.time.max.ms", "3000", "auto.create.topics.enable", "false");
    private static final Map<String, Object> PATIENT =
            Map.of("request.timeout.ms", 5_000, "delivery.timeout.ms", 120_000, "max.block.ms", 120_000);

    @Test
    void othersLeadWhatIsOnOneDiskOfTwo(@TempDir Path home) throws Exception {
        Path second = Files.createDirectory(home.resolve("second"));
        try (VolatileDisk disk = VolatileDisk.mount(second, DISK_MEGABYTES);
                FatJarCluster cluster = new FatJarCluster(home, 3, SETTINGS)) {
            cluster.node(1).set("log.dirs", cluster.node(1).logDir() + "," + second.resolve("data"));

            writesOn(cluster, disk, second.resolve("data"));
        }
    }

    @Test
    void othersLeadEverythingOfANodeWhoseOnlyDiskHangs(@TempDir Path home) throws Exception {
        Path only = Files.createDirectory(home.resolve("only"));
        try (VolatileDisk disk = VolatileDisk.mount(only, DISK_MEGABYTES);
                FatJarCluster cluster = new FatJarCluster(home, 3, SETTINGS)) {
            cluster.node(1).set("log.dirs", only.resolve("data").toString());

            writesOn(cluster, disk, only.resolve("data"));
        }
    }

    @Test
    void anotherNodeDecidesWhenASecondDiskOfTheControllerHangsUnderANewTopic(@TempDir Path home) throws Exception {
        Path second = Files.createDirectory(home.resolve("second"));
        try (VolatileDisk disk = VolatileDisk.mount(second, DISK_MEGABYTES);
                FatJarCluster cluster = new FatJarCluster(home, 3, SETTINGS)) {
            cluster.node(1).set("log.dirs", cluster.node(1).logDir() + "," + second.resolve("data"));
            cluster.start(1, 2, 3);
            makeController(cluster, 1);

            disk.freeze();
            try (Admin admin = Clients.admin(cluster.bootstrap());
                    KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), PATIENT)) {
                var unused = admin.createTopics(List.of(ledByTheFirst()));
                writeToAll(producer);

                Await.until("others lead", () -> !leaders(cluster).contains(1));
                assertThat(controller(cluster)).isNotEqualTo(1);
                assertThat(cluster.node(1).story()).contains("prevents it from applying metadata");
            } finally {
                disk.thaw();
            }
            Await.until("all are in sync again", Await.PATIENCE, () -> inSync(cluster) == PARTITIONS * 3);
        }
    }

    /** The lowest number follows a controller that stops. */
    private static void makeController(FatJarCluster cluster, int wanted) throws Exception {
        int present = controller(cluster);
        if (present != wanted) {
            cluster.node(present).terminate(Await.PATIENCE);
            cluster.start(present);
        }
        Await.until("node " + wanted + " is the controller", () -> controller(cluster) == wanted);
    }

    private static int controller(FatJarCluster cluster) {
        return FatJarCluster.toldBy(cluster.node(2), List.of()).controllerId();
    }

    private static NewTopic ledByTheFirst() {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            replicas.put(partition, List.of(1, 2, 3));
        }
        return new NewTopic(TOPIC, replicas).configs(Map.of("min.insync.replicas", "2"));
    }

    private static void writesOn(FatJarCluster cluster, VolatileDisk disk, Path directory) throws Exception {
        cluster.start(1, 2, 3);
        cluster.createTopics(ledByTheFirst());
        putOn(cluster, directory);
        try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), PATIENT)) {
            writeToAll(producer);

            disk.slowDown(FOR_EVER);
            try {
                writeToAll(producer);

                Await.until("others lead", () -> !leaders(cluster).equals(List.of(1, 1, 1, 1)));
            } finally {
                disk.slowDown(Duration.ZERO);
            }
            Await.until("all are in sync again", Await.PATIENCE, () -> inSync(cluster) == PARTITIONS * 3);
            writeToAll(producer);
        }
    }

    private static void putOn(FatJarCluster cluster, Path directory) throws Exception {
        Map<TopicPartitionReplica, String> places = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            places.put(new TopicPartitionReplica(TOPIC, partition, 1), directory.toString());
        }
        try (Admin admin = Clients.admin(cluster.node(1).bootstrap())) {
            admin.alterReplicaLogDirs(places).all().get();
            Await.until(
                    "the topic is on that disk",
                    () -> admin.describeReplicaLogDirs(places.keySet()).all().get().values().stream()
                            .allMatch(place -> directory.toString().equals(place.getCurrentReplicaLogDir())));
        }
    }

    private static void writeToAll(KafkaProducer<String, String> producer) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(TOPIC, partition, "", "value")).get();
        }
    }

    private static List<Integer> leaders(FatJarCluster cluster) {
        return partitions(cluster).map(MetadataResponsePartition::leaderId).toList();
    }

    private static int inSync(FatJarCluster cluster) {
        return partitions(cluster)
                .mapToInt(partition -> partition.isrNodes().size())
                .sum();
    }

    private static Stream<MetadataResponsePartition> partitions(FatJarCluster cluster) {
        return FatJarCluster.toldBy(cluster.node(2), List.of(TOPIC)).topics().stream()
                .flatMap(topic -> topic.partitions().stream());
    }
}

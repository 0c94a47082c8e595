package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ExpectedErrors;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of the node that orders the metadata is full, to the last byte. */
@Tag("fault")
@Tag("root")
@ExpectedErrors("No space left on device")
class FullNodeIT {
    private static final int PARTITIONS = 6;

    @TempDir
    private Path home;

    @Test
    void theOtherNodesLeadWhatItLedAndEveryPartitionCanBeWritten() throws Exception {
        List<SmallDisk> disks = new ArrayList<>();
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            for (int node = 1; node <= 3; node++) {
                SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("disk-" + node)), 64);
                disks.add(disk);
                cluster.node(node).set("log.dirs", disk.root().resolve("data").toString());
                cluster.node(node).set("disk.min.free.bytes", "0");
            }
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", PARTITIONS, (short) 3));
            cluster.awaitInSync("orders");
            try (Admin admin = Clients.admin(cluster.bootstrap());
                    KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of())) {
                int full = admin.describeCluster().controller().get().id();

                disks.get(full - 1).fillUp();
                writeToAll(producer);

                Await.until(
                        "another node leads each",
                        () -> describe(admin).partitions().stream()
                                .allMatch(partition -> partition.leader() != null
                                        && partition.leader().id() != full));
                writeToAll(producer);
                admin.createTopics(List.of(new NewTopic("later", PARTITIONS, (short) 3)))
                        .all()
                        .get();
                writeToAll(producer, "later");
                disks.get(full - 1).makeRoom();
                cluster.awaitInSync("orders");
                assertThat(cluster.node(full).isRunning()).isTrue();
            }
        } finally {
            disks.forEach(SmallDisk::close);
        }
    }

    @Test
    void deletedRecordsMakeRoomOnANodeThatOnlyFollows() throws Exception {
        SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("small")), 64);
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of())) {
            cluster.node(3).set("log.dirs", disk.root().resolve("data").toString());
            cluster.node(3).set("disk.min.free.bytes", "0");
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", PARTITIONS, (short) 3));
            cluster.awaitInSync("orders");
            try (Admin admin = Clients.admin(cluster.bootstrap());
                    KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of())) {
                for (int round = 0; round < 50; round++) {
                    writeToAll(producer);
                }
                disk.fillUp();
                writeToAll(producer);

                Map<TopicPartition, RecordsToDelete> all = new HashMap<>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    all.put(new TopicPartition("orders", partition), RecordsToDelete.beforeOffset(-1));
                }
                admin.deleteRecords(all).all().get();

                cluster.awaitInSync("orders");
                writeToAll(producer);
            }
        } finally {
            disk.close();
        }
    }

    private static TopicDescription describe(Admin admin) throws Exception {
        return admin.describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next();
    }

    private static void writeToAll(KafkaProducer<String, String> producer) throws InterruptedException {
        writeToAll(producer, "orders");
    }

    private static void writeToAll(KafkaProducer<String, String> producer, String topic) throws InterruptedException {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertThat(Await.completed(producer.send(new ProducerRecord<>(topic, partition, "k", "x".repeat(20_000)))))
                    .as("partition " + partition)
                    .isNotInstanceOf(Exception.class);
        }
    }
}

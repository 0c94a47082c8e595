package io.millrace.feature.tiering.bench;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.StoreServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * How long a partition takes to another node when a twentieth of it is on the disk and the rest in an object store, and how long when all of
 * it is on the disk. Each moves when it has just been written, since what a disk keeps of a tiered topic is its newest records; the short move
 * is made several times. Run by hand: {@code MoveTime <dir> <megabytes>}.
 */
public final class MoveTime {
    private static final int RECORD_BYTES = 1_000;
    private static final long SEGMENT_BYTES = 16 << 20;
    private static final int PARTS = 20;
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    private final Admin admin;
    private final String bootstrap;
    private final long records;

    private MoveTime(Admin admin, String bootstrap, long megabytes) {
        this.admin = admin;
        this.bootstrap = bootstrap;
        this.records = megabytes * 1_000_000 / RECORD_BYTES;
    }

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]).toAbsolutePath();
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")))) {
            store.start();
            Map<String, String> settings = new HashMap<>(StoreServer.settings(store.url()));
            settings.put("remote.log.manager.task.interval.ms", "500");
            settings.put("log.retention.check.interval.ms", "500");
            try (FatJarCluster cluster = new FatJarCluster(home, 2, settings)) {
                cluster.start(1, 2);
                try (Admin admin = Clients.admin(cluster.bootstrap())) {
                    new MoveTime(admin, cluster.bootstrap(), Long.parseLong(args[1])).run();
                }
            }
        }
        System.exit(0);
    }

    private void run() throws Exception {
        long localBytes = records * RECORD_BYTES / PARTS - SEGMENT_BYTES; // Beside the segment that is written to.
        create("whole", Map.of());
        create("tiered", Map.of("remote.storage.enable", "true", "local.retention.bytes", Long.toString(localBytes)));
        TopicPartition tiered = fill("tiered");
        Await.until(
                "old files are deleted",
                PATIENCE,
                () -> admin.listOffsets(Map.of(tiered, OffsetSpec.earliestLocal()))
                                .partitionResult(tiered)
                                .get()
                                .offset()
                        >= records * (PARTS - 1) / PARTS);
        List<Double> tieredSeconds = List.of(move(tiered, 2), move(tiered, 1), move(tiered, 2));
        double wholeSeconds = move(fill("whole"), 2);
        System.out.printf(Locale.ROOT, "%.1f GB move in %.1f s%n", records * RECORD_BYTES / 1e9, wholeSeconds);
        for (double seconds : tieredSeconds) {
            System.out.printf(
                    Locale.ROOT, "with a twentieth on the disk in %.2f s: 1/%.1f%n", seconds, wholeSeconds / seconds);
        }
    }

    private void create(String topic, Map<String, String> more) throws Exception {
        Map<String, String> configs = new HashMap<>(more);
        configs.put("segment.bytes", Long.toString(SEGMENT_BYTES));
        configs.put("retention.ms", "-1");
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1))).configs(configs)))
                .all()
                .get();
    }

    private TopicPartition fill(String topic) {
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(bootstrap, Map.of("batch.size", 100_000, "linger.ms", 5))) {
            byte[] value = new byte[RECORD_BYTES];
            for (long record = 0; record < records; record++) {
                var unused = producer.send(new ProducerRecord<>(topic, 0, null, value));
            }
        }
        return new TopicPartition(topic, 0);
    }

    private double move(TopicPartition partition, int nodeId) throws Exception {
        long beganNanos = System.nanoTime();
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(nodeId)))))
                .all()
                .get();
        Await.until(
                partition + " is on the other node alone",
                PATIENCE,
                () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
        return (System.nanoTime() - beganNanos) / 1e9;
    }
}

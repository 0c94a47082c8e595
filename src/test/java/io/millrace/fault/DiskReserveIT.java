package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Producers leave room on the disk for everything else. */
@Tag("fault")
@Tag("root")
class DiskReserveIT {
    private static final long MB = 1 << 20;

    @Test
    void slowsProducersThenRefusesThemWhileEverythingElseGoesOn(@TempDir Path home) throws Exception {
        Path small = Files.createDirectory(home.resolve("small"));
        try (SmallDisk disk = SmallDisk.mount(small, 64);
                FatJarNode node = new FatJarNode(
                        home, Map.of("log.dirs", small.resolve("data").toString(), "disk.min.free.bytes", "16MB"))) {
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                HttpProbe http = new HttpProbe(node.http());
                TopicPartition orders = new TopicPartition(session.topic(1, Map.of()), 0);
                KafkaProducer<String, String> producer =
                        session.producer(Map.of("retries", 0, "enable.idempotence", false));
                KafkaConsumer<String, String> consumer = session.consumer(Map.of("group.id", "readers"));
                consumer.assign(List.of(orders));
                producer.send(record(orders)).get();
                assertThat(throttled(producer)).isZero();

                disk.leave(20 * MB);
                Await.until("producers are slowed", () -> state(http).equals("slowed"));
                assertThat(Await.completed(producer.send(record(orders)))).isInstanceOf(RecordMetadata.class);
                Await.until("the client is told", () -> throttled(producer) > 0);

                disk.leave(8 * MB);
                Await.until("producers are refused", () -> state(http).equals("refused"));
                assertThat(Await.completed(producer.send(record(orders)))).isInstanceOf(KafkaStorageException.class);
                var refused = http.postKafka("/topics/" + orders.topic(), "json", "{\"records\":[{\"value\":1}]}");
                assertThat(refused.body()).contains("50701").contains("disk.min.free.bytes");

                consumer.seek(orders, 0);
                Await.until(
                        "records are read",
                        () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
                consumer.commitSync(Map.of(orders, new OffsetAndMetadata(1)));
                assertThat(session.admin()
                                .deleteRecords(Map.of(orders, RecordsToDelete.beforeOffset(1)))
                                .lowWatermarks()
                                .get(orders)
                                .get()
                                .lowWatermark())
                        .isEqualTo(1);
                assertThat(http.get("/ready").status()).isEqualTo(200);
                assertThat(http.get("/ready").body()).contains("Produce requests are rejected");
                assertThat(http.get("/admin/alerts").body()).contains("disk_rejects_producers");
                assertThat(http.get("/metrics").body()).contains("millrace_disk_refused_appends_total 2");

                disk.makeRoom();
                Await.until(
                        "producers are served again",
                        () -> Await.completed(producer.send(record(orders))) instanceof RecordMetadata);
            }
        }
    }

    @Test
    void byDefaultProducersCannotFillTheDiskAndPlansDoNotPromiseSpace(@TempDir Path home) throws Exception {
        Path small = Files.createDirectory(home.resolve("small"));
        try (SmallDisk disk = SmallDisk.mount(small, 64);
                FatJarNode node = new FatJarNode(
                        home, Map.of("log.dirs", small.resolve("data").toString()))) {
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                HttpProbe http = new HttpProbe(node.http());
                String topic = session.topic(1, Map.of("retention.bytes", "10000000", "segment.bytes", "1073741824"));
                Await.until(
                        "the limit is questioned",
                        () -> node.story().contains("before retention.bytes limits topic " + topic));
                assertThat(http.delete("/admin/topics/" + topic + "?dry_run=true")
                                .json()
                                .containsKey("restorable"))
                        .isTrue();
                KafkaProducer<String, String> producer =
                        session.producer(Map.of("retries", 0, "enable.idempotence", false));
                ProducerRecord<String, String> large = new ProducerRecord<>(topic, "x".repeat(500_000));

                Await.until("producers are rejected", () -> {
                    while (Await.completed(producer.send(large)) instanceof RecordMetadata) {
                        assertThat(disk.root().toFile().getUsableSpace()).isPositive();
                    }
                    return state(http).equals("refused");
                });

                assertThat(disk.root().toFile().getUsableSpace()).isBetween(MB / 4, 2 * MB);
                assertThat(http.delete("/admin/topics/" + topic).json().containsKey("restorable"))
                        .isFalse();
                Await.until("the topic is purged", () -> disk.root().toFile().getUsableSpace() > 50 * MB);
            }
        }
    }

    private static ProducerRecord<String, String> record(TopicPartition partition) {
        return new ProducerRecord<>(partition.topic(), partition.partition(), "key", "value");
    }

    private static String state(HttpProbe http) {
        return http.get("/admin/disks")
                .json()
                .getJsonArray("disks")
                .getJsonObject(0)
                .getString("producers");
    }

    private static double throttled(KafkaProducer<String, String> producer) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("produce-throttle-time-max"))
                .mapToDouble(metric -> ((Number) metric.getValue().metricValue()).doubleValue())
                .filter(value -> !Double.isNaN(value))
                .sum();
    }
}

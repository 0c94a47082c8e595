package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.HttpProbe;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader of a schedule partition is killed while it delivers. */
@Tag("fault")
class ScheduleFailoverIT {
    private static final int RECORDS = 600;
    private static final long INTERVAL_MS = 5;

    @Test
    void deliversEachRecordOnceAndNeverEarly(@TempDir Path home) throws Exception {
        try (FatJarCluster cluster = new FatJarCluster(home, 3, Map.of("transaction.state.log.num.partitions", "1"))) {
            cluster.start(1, 2, 3);
            cluster.createTopics(new NewTopic("orders", 3, (short) 3));
            cluster.createTopics(new NewTopic("later", 1, (short) 3).configs(Map.of("schedule.target", "orders")));
            int leader = FatJarCluster.toldBy(cluster.node(1), List.of("later"))
                    .topics()
                    .find("later")
                    .partitions()
                    .get(0)
                    .leaderId();
            HttpProbe http = new HttpProbe(cluster.node(leader % 3 + 1).http());
            try (KafkaProducer<String, String> producer = Clients.producer(cluster.bootstrap(), Map.of())) {
                producer.send(Delivered.record("later", "k", "far", "deliver-after=1h", "schedule-id=far"))
                        .get();
                producer.send(Delivered.record("later", "k", "canceled", "deliver-after=1h", "schedule-id=gone"))
                        .get();
                producer.send(Delivered.record("later", "k", null, "schedule-id=gone"))
                        .get();
                producer.send(Delivered.record("later", "k", "tick", "deliver-every=100", "schedule-id=tick"))
                        .get();
                Await.until(
                        "delivery has begun",
                        () -> !Delivered.readAll(cluster.bootstrap(), "orders").isEmpty());
                long firstMs = System.currentTimeMillis();
                for (int index = 0; index < RECORDS; index++) {
                    long dueMs = firstMs + index * INTERVAL_MS;
                    var _ = producer.send(
                            Delivered.record("later", "key-" + index, Long.toString(dueMs), "deliver-at=" + dueMs));
                }
                producer.flush();
                Await.until(
                        "some records are delivered",
                        () -> http.get("/admin/schedules")
                                        .json()
                                        .getJsonArray("schedules")
                                        .getJsonObject(0)
                                        .getLong("pending")
                                < RECORDS * 0.9);
            }

            cluster.node(leader).kill();

            Await.until(
                    "the new leader cancels the repetition",
                    () -> List.of(200, 404)
                            .contains(http.delete("/admin/schedules/later?id=tick")
                                    .status()));
            Delivered.awaitPending(http, "later", 1, Await.PATIENCE);
            List<ConsumerRecord<String, String>> records = Await.until(
                    "all records are committed",
                    Await.PATIENCE,
                    () -> Delivered.readAll(cluster.bootstrap(), "orders"),
                    found -> found.stream()
                                    .filter(record -> !record.value().equals("tick"))
                                    .count()
                            >= RECORDS);
            assertThat(records)
                    .filteredOn(record -> record.value().equals("tick"))
                    .extracting(record -> Delivered.headers(record).get("scheduled-for"))
                    .doesNotHaveDuplicates();
            assertThat(records)
                    .filteredOn(record -> !record.value().equals("tick"))
                    .hasSize(RECORDS)
                    .allMatch(record -> record.timestamp() >= Long.parseLong(record.value()), "not early")
                    .extracting(ConsumerRecord::value)
                    .doesNotHaveDuplicates();
            assertThat(http.get("/admin/schedules/later").body()).contains("\"id\":\"far\"");
        }
    }
}

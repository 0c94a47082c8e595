package io.millrace.feature.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.Http2Probe;
import io.millrace.testkit.StoreServer;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Persian has other digits, and Turkish has other rules for the case of "i". */
@Tag("slow")
class LocaleIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 8;
    private static final Pattern NUMBER = Pattern.compile("(?<=[/-])(\\d{10}|\\d{19})(?=-)");

    @Test
    void writesAsciiKeysAndKeepsUsingThoseOfEarlierVersions(@TempDir Path home) throws Exception {
        try (MemoryStore store = new MemoryStore();
                FatJarNode node = new FatJarNode(home, StoreServer.settings("http://127.0.0.1:" + store.port()))) {
            node.set("remote.log.manager.task.interval.ms", "100");
            node.set("log.retention.check.interval.ms", "100");
            node.set("remote.delete.delay.ms", "100");
            node.setJvmOptions("-Duser.language=fa", "-Duser.country=IR", "-Duser.timezone=Asia/Tehran");
            node.start();
            fill(node);
            assertThat(node.process().terminate(Await.PATIENCE)).isZero();
            assertThat(store.keys()).allMatch(key -> key.matches("\\p{ASCII}+"));
            store.keys().forEach(key -> store.put(inPersian(key), store.remove(key)));
            List<String> segments =
                    store.keys().stream().filter(key -> key.endsWith(".seg")).toList();
            assertThat(segments).isNotEmpty().noneMatch(key -> key.matches("\\p{ASCII}+"));

            node.setJvmOptions("-Duser.language=tr", "-Duser.country=TR", "-Duser.timezone=Pacific/Chatham");
            node.start();

            assertThat(consume(node)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
            assertThat(statusOverHttp2(node)).isEqualTo(200);
            try (Admin admin = Clients.admin(node.bootstrap())) {
                admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(RECORDS)))
                        .all()
                        .get();
            }
            Await.until("the segments are deleted", () -> store.keys().stream().noneMatch(segments::contains));
        }
    }

    private static int statusOverHttp2(FatJarNode node) {
        try (Http2Probe http = new Http2Probe(node.http())) {
            return http.send(HttpMethod.GET, "/health/live", "", "X-Client-Id", "orders")
                    .await()
                    .status();
        }
    }

    private static String inPersian(String key) {
        return NUMBER.matcher(key)
                .replaceAll(number -> String.format(
                        Locale.forLanguageTag("fa-IR"),
                        "%0" + number.group().length() + "d",
                        Long.parseLong(number.group())));
    }

    private static void fill(FatJarNode node) throws Exception {
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            Map<String, String> configs =
                    Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "local.retention.bytes", "1");
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            for (int record = 0; record < RECORDS; record++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), "x".repeat(400_000)))
                        .get();
            }
            // An upload that the stop interrupts would leave an object that is deleted only much later.
            Await.until(
                    "all sealed segments are only remote",
                    () -> admin.listOffsets(Map.of(ORDERS, OffsetSpec.earliestLocal()))
                                    .partitionResult(ORDERS)
                                    .get()
                                    .offset()
                            >= RECORDS - 2);
        }
    }

    private static List<Long> consume(FatJarNode node) {
        List<Long> offsets = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = Clients.consumer(node.bootstrap(), Map.of())) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            Await.until("the consumer reaches the end", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return consumer.position(ORDERS) == RECORDS;
            });
        }
        return offsets;
    }
}

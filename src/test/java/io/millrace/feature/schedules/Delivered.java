package io.millrace.feature.schedules;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Builds scheduled records, and reads what has been delivered. Stateless. */
final class Delivered {
    private Delivered() {}

    /** Returns a record with headers of the form {@code name=value}. */
    static ProducerRecord<String, String> record(
            String topic, @Nullable String key, @Nullable String value, String... headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, key, value);
        for (String header : headers) {
            String[] parts = header.split("=", 2);
            record.headers().add(parts[0], parts[1].getBytes(StandardCharsets.UTF_8));
        }
        return record;
    }

    /** Returns a record without a key for a partition. */
    static ProducerRecord<String, String> recordIn(String topic, int partition, String value, String header) {
        return new ProducerRecord<>(
                topic,
                partition,
                (Long) null,
                null,
                value,
                record(topic, null, value, header).headers());
    }

    static Map<String, String> headers(ConsumerRecord<?, ?> record) {
        Map<String, String> headers = new HashMap<>();
        record.headers()
                .forEach(header -> headers.put(header.key(), new String(header.value(), StandardCharsets.UTF_8)));
        return headers;
    }

    /** Returns the committed records that a topic has now. */
    static List<ConsumerRecord<String, String>> readAll(String bootstrap, String topic) {
        Map<String, Object> configs = Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10,
                "allow.auto.create.topics",
                false);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, configs)) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
            return records;
        }
    }

    /** Waits until all leaders have loaded a schedule topic, and it has exactly this many pending records. */
    static void awaitPending(HttpProbe http, String topic, long count, Duration patience) {
        Await.until(
                topic + " has " + count + " pending records",
                patience,
                () -> http.get("/admin/schedules").json().getJsonArray("schedules").stream()
                        .map(JsonObject.class::cast)
                        .filter(summary -> summary.getString("topic").equals(topic))
                        .findFirst()
                        .orElseThrow(),
                summary -> summary.getBoolean("complete") && summary.getLong("pending") == count);
    }
}

package io.millrace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates topics with late timestamps, transactions and compaction gaps, and reads them with Kafka's consumer. Owned by one test class. */
final class RandomTopics implements AutoCloseable {
    static final int PARTITIONS = 2;
    static final long HOUR_MS = 3_600_000;
    static final int MAX_AGE_HOURS = 100;

    private final ThreeHttpNodes nodes;
    private final HttpProbe http;
    private final String bootstrap;
    private final KafkaProducer<String, String> plain;
    private final KafkaProducer<String, String> transactional;

    RandomTopics(ThreeHttpNodes nodes) {
        this.nodes = nodes;
        this.http = nodes.http(0);
        this.bootstrap = nodes.bootstrap();
        plain = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
        transactional = transactionalProducer("writer");
    }

    KafkaProducer<String, String> transactionalProducer(String id) {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", id, "retry.backoff.ms", "10"),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** The topic is at rest afterward: its transactions have ended, and compaction is off. */
    void create(String topic, Random random) {
        nodes.createTopic(topic, PARTITIONS, 3);
        write(topic, random, MAX_AGE_HOURS);
        if (random.nextBoolean()) {
            configure(topic, JsonObject.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1"));
            Await.until(topic + " is compacted", () -> {
                List<ConsumerRecord<String, String>> all = read(topic, "read_committed");
                return all.stream()
                                .map(record -> record.partition() + record.key())
                                .distinct()
                                .count()
                        == all.size();
            });
            configure(topic, JsonObject.of("cleanup.policy", "delete"));
        }
        write(topic, random, MAX_AGE_HOURS / 2);
    }

    /** Adds a few old records to every partition. */
    void append(String topic, Random random) {
        for (int count = PARTITIONS + random.nextInt(5); count > 0; count--) {
            var _ = plain.send(new ProducerRecord<>(
                    topic, count % PARTITIONS, System.currentTimeMillis() - MAX_AGE_HOURS * HOUR_MS, "late", "{}"));
        }
        plain.flush();
    }

    /** Ages fall from the given one, but some records are late. None is within half an hour of a whole hour. */
    private void write(String topic, Random random, int oldestHours) {
        for (int step = 0; step < 5; step++) {
            boolean inTransaction = step == 1 || random.nextBoolean();
            KafkaProducer<String, String> producer = inTransaction ? transactional : plain;
            if (inTransaction) {
                producer.beginTransaction();
            }
            for (int count = 2 + random.nextInt(12); count > 0; count--) {
                int hours = random.nextInt(6) == 0 ? MAX_AGE_HOURS : oldestHours - step * 10 - random.nextInt(10);
                long timestampMs = System.currentTimeMillis() - hours * HOUR_MS - HOUR_MS / 2;
                var _ = producer.send(new ProducerRecord<>(
                        topic, count % PARTITIONS, timestampMs, "k" + random.nextInt(12), "{\"card\":\"secret\"}"));
            }
            producer.flush();
            if (inTransaction && step != 1 && random.nextBoolean()) {
                producer.abortTransaction();
            } else if (inTransaction) {
                producer.commitTransaction();
            }
        }
        Await.until(
                "the transactions of " + topic + " have ended",
                () -> !http.get("/admin/transactions?state=open").body().contains("writer"));
    }

    void configure(String topic, JsonObject configs) {
        String body = JsonObject.of("configs", configs).encode();
        HttpProbe.Answer answer = http.send("PATCH", "/admin/topics/" + topic + "/configs", "application/json", body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    List<ConsumerRecord<String, String>> committed(String topic) {
        return read(topic, "read_committed");
    }

    List<ConsumerRecord<String, String>> read(String topic, String isolation) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "isolation.level",
                isolation,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                "5");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(10)).forEach(records::add);
            }
            return records;
        }
    }

    @Override
    public void close() {
        plain.close();
        transactional.close();
    }
}

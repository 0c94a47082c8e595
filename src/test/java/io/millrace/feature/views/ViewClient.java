package io.millrace.feature.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The client operations that the tests of views share. Owned by one test class. */
final class ViewClient implements AutoCloseable {
    static final String EU = "headers.region == \"eu\"";

    private final String bootstrap;
    private final Map<String, Object> security;
    private final Admin admin;

    ViewClient(String bootstrap, Map<String, Object> security) {
        this.bootstrap = bootstrap;
        this.security = security;
        this.admin = Admin.create(with(Map.of("bootstrap.servers", bootstrap)));
    }

    private Map<String, Object> with(Map<String, Object> configs) {
        Map<String, Object> all = new HashMap<>(security);
        all.putAll(configs);
        return all;
    }

    Admin admin() {
        return admin;
    }

    static NewTopic view(String name, String topic, String... configs) {
        Map<String, String> all = new HashMap<>(Map.of("view.of", topic));
        for (int index = 0; index < configs.length; index += 2) {
            all.put(configs[index], configs[index + 1]);
        }
        return new NewTopic(name, Optional.empty(), Optional.empty()).configs(all);
    }

    void create(NewTopic... topics) throws Exception {
        admin.createTopics(List.of(topics)).all().get();
    }

    /** Creates a topic with one partition, and its view NAME-view. */
    void createWithView(String topic, String... viewConfigs) throws Exception {
        create(new NewTopic(topic, 1, (short) 1));
        create(view(topic + "-view", topic, viewConfigs));
    }

    void alter(String topic, String key, String value) throws Exception {
        alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), key, value);
    }

    void alter(ConfigResource resource, String key, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all().get();
    }

    void deleteBefore(String topic, long offset) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    static ProducerRecord<String, String> record(String topic, int partition, String region, @Nullable String value) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, partition, "key", value);
        record.headers().add("region", region.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    KafkaProducer<String, String> producer(Map<String, Object> configs) {
        return Clients.producer(bootstrap, with(configs));
    }

    void produce(List<ProducerRecord<String, String>> records, Map<String, Object> configs) throws Exception {
        try (KafkaProducer<String, String> producer = producer(configs)) {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        }
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> configs) {
        Map<String, Object> all = with(Map.of("fetch.max.wait.ms", 20, "auto.offset.reset", "earliest"));
        all.putAll(configs);
        return Clients.consumer(bootstrap, all);
    }

    /** Reads a partition from an offset until the consumer's position is the end offset. */
    List<ConsumerRecord<String, String>> read(String topic, int number, long from, Map<String, Object> configs) {
        TopicPartition partition = new TopicPartition(topic, number);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(configs)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            long deadlineNanos = System.nanoTime() + Await.PATIENCE.toNanos();
            while (consumer.position(partition) < end) {
                assertThat(System.nanoTime() - deadlineNanos)
                        .as("%s is read to its end", partition)
                        .isNegative();
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
        }
        return records;
    }

    List<String> values(String topic) {
        return read(topic, 0, 0, Map.of()).stream().map(ConsumerRecord::value).toList();
    }

    @Override
    public void close() {
        admin.close();
    }
}

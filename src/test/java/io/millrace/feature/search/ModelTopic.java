package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic that Kafka's client fills with late timestamps and transactions, and the list of all that it has. */
final class ModelTopic implements AutoCloseable {
    static final int PARTITIONS = 3;
    static final int TIME_SPAN_MS = 1_000;

    /** Each record has another {@code n}. The state is empty outside of a transaction. */
    record Row(int partition, long offset, long timestampMs, String key, int n, String state) {}

    final String name;
    final long startMs = System.currentTimeMillis() - 3_600_000;
    private final HttpNode node;
    private final Random random;
    private final Admin admin;
    private final KafkaProducer<String, String> plain;
    private final KafkaProducer<String, String> transactional;
    private final List<Row> rows = new ArrayList<>();
    private int written;

    ModelTopic(HttpNode node, String name, Random random) throws Exception {
        this.node = node;
        this.name = name;
        this.random = random;
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
        NewTopic topic = new NewTopic(name, PARTITIONS, (short) 1)
                .configs(Map.of("segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        admin.createTopics(List.of(topic)).all().get();
        plain = producer(Map.of("compression.type", "gzip"));
        transactional = producer(Map.of("transactional.id", name, "transaction.timeout.ms", 600_000));
        transactional.initTransactions();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", node.bootstrap());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes plain, committed and aborted records, and at least one run of each. */
    void fill(int runs) throws Exception {
        for (int run = 0; run < runs; run++) {
            write(List.of("", "committed", "aborted").get(run < 3 ? run : random.nextInt(3)));
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            TopicPartition place = new TopicPartition(name, partition);
            Await.until(
                    "the markers are written",
                    () -> end(place, IsolationLevel.READ_COMMITTED) == end(place, IsolationLevel.READ_UNCOMMITTED));
        }
    }

    private long end(TopicPartition place, IsolationLevel isolation) {
        return admin.listOffsets(Map.of(place, OffsetSpec.latest()), new ListOffsetsOptions(isolation))
                .partitionResult(place)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .offset();
    }

    /** Writes a run of records. With the state {@code open}, nothing can be written after it. */
    void write(String state) throws Exception {
        KafkaProducer<String, String> producer = state.isEmpty() ? plain : transactional;
        if (!state.isEmpty()) {
            producer.beginTransaction();
        }
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int left = 10 + random.nextInt(30); left > 0; left--) {
            records.add(new ProducerRecord<>(
                    name,
                    random.nextInt(PARTITIONS),
                    startMs + random.nextInt(TIME_SPAN_MS),
                    "k" + random.nextInt(40),
                    "{\"n\":" + (written + records.size()) + "}"));
        }
        List<Future<RecordMetadata>> sent = records.stream().map(producer::send).toList();
        producer.flush();
        for (int index = 0; index < sent.size(); index++) {
            RecordMetadata at = sent.get(index).get();
            rows.add(new Row(
                    at.partition(),
                    at.offset(),
                    at.timestamp(),
                    records.get(index).key(),
                    written++,
                    state));
        }
        if (state.equals("committed")) {
            producer.commitTransaction();
        } else if (state.equals("aborted")) {
            producer.abortTransaction();
        }
    }

    /** Compacts the topic until it has lost records, and then keeps it as it is. */
    void compact() throws Exception {
        int before = rows().size();
        set("cleanup.policy", "compact");
        Await.until("records are compacted", () -> rows().size() < before);
        set("cleanup.policy", "delete");
    }

    private void set(String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), List.of(change)))
                .all()
                .get();
    }

    /** Returns the records that a read_uncommitted consumer finds now. */
    List<Row> rows() {
        Map<String, Row> left = new HashMap<>();
        rows.forEach(row -> left.put(row.partition() + ":" + row.offset(), row));
        List<Row> found = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", node.bootstrap(), "fetch.max.wait.ms", 5),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(name).stream()
                    .map(each -> new TopicPartition(name, each.partition()))
                    .toList());
            consumer.seekToBeginning(List.of());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(java.time.Duration.ofMillis(20))
                        .forEach(record -> found.add(left.remove(record.partition() + ":" + record.offset())));
            }
        }
        assertThat(found).doesNotContainNull();
        return found;
    }

    @Override
    public void close() {
        plain.close();
        transactional.close();
        admin.close();
    }
}

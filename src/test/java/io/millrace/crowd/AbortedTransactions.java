package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Clients;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Transactions that write to every partition of a topic and abort. A read_committed consumer must see only the one that commits. */
final class AbortedTransactions implements Crowd {
    private static final String TOPIC = "aborted";
    private static final int PARTITIONS = 200;
    private static final int PRODUCERS = 50;

    private final int transactions;

    AbortedTransactions(int transactions) {
        this.transactions = transactions;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        CrowdSockets.atOnce(PRODUCERS, index -> {
            try (KafkaProducer<String, String> producer = producer(cluster, "aborting-" + index)) {
                for (int i = 0; i < transactions / PRODUCERS; i++) {
                    write(producer, "aborted");
                    producer.abortTransaction();
                }
            }
        });
        try (KafkaProducer<String, String> producer = producer(cluster, "committing")) {
            write(producer, "committed");
            producer.commitTransaction();
        }
        verify(cluster);
        return String.format(
                Locale.ROOT,
                "%,d aborted transactions in each of %d partitions, none visible",
                transactions,
                PARTITIONS);
    }

    private static KafkaProducer<String, String> producer(CrowdCluster cluster, String id) {
        KafkaProducer<String, String> producer = Clients.producer(
                cluster.bootstrap(), Map.of("transactional.id", id, "batch.size", 256, "linger.ms", 1_000));
        producer.initTransactions();
        return producer;
    }

    private static void write(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        List<Future<RecordMetadata>> results = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> producer.send(new ProducerRecord<>(TOPIC, partition, "key", value)))
                .toList();
        producer.flush();
        for (Future<RecordMetadata> result : results) {
            result.get();
        }
    }

    @Override
    public void verify(CrowdCluster cluster) {
        Map<String, Object> configs = Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster.bootstrap(), configs)) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                    .toList());
            assertThat(ClientSession.poll(consumer, PARTITIONS))
                    .extracting(ConsumerRecord::value)
                    .hasSize(PARTITIONS)
                    .containsOnly("committed");
        }
    }
}

package io.millrace.ageing;

import static io.millrace.ageing.Activity.require;

import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Transactions of ever new transactional IDs, which are left to expire, and of one lasting ID. A lasting read_committed consumer must get
 * each committed record once and no other. Owned by one activity.
 */
final class Transactions implements AutoCloseable {
    static final String LASTING_ID = "lasting";
    static final TopicPartition PARTITION = new TopicPartition("transactions", 0);

    private final AgeingCluster cluster;
    private final KafkaConsumer<String, String> reader;

    /** The values that may still arrive, because their commit was requested. */
    private final Set<String> committing = new HashSet<>();

    private @Nullable KafkaProducer<String, String> lasting;

    Transactions(AgeingCluster cluster) {
        this.cluster = cluster;
        reader = Clients.consumer(
                cluster.bootstrap(), Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        reader.assign(List.of(PARTITION));
    }

    void round(long number) throws Exception {
        try (var passing = producer("transactional-" + number)) {
            passing.initTransactions();
            abortThenCommit(passing, "passing-" + number);
        }
        var producer = lasting;
        lasting = null;
        boolean isNew = producer == null;
        producer = producer == null ? producer(LASTING_ID) : producer;
        try {
            if (isNew) {
                producer.initTransactions();
            }
            abortThenCommit(producer, "lasting-" + number);
            lasting = producer;
        } finally {
            if (lasting == null) {
                producer.close(Duration.ZERO);
            }
        }
    }

    /** After a failure, the next transaction's record waits for this timeout. */
    private KafkaProducer<String, String> producer(String id) {
        return Clients.producer(
                cluster.bootstrap(), Map.of("transactional.id", id, "client.id", id, "transaction.timeout.ms", 20_000));
    }

    private void abortThenCommit(KafkaProducer<String, String> producer, String value) {
        write(producer, "aborted-" + value);
        producer.abortTransaction();
        write(producer, value);
        producer.sendOffsetsToTransaction(
                Map.of(PARTITION, new OffsetAndMetadata(0)), groupMetadata("transaction-" + value));
        committing.add(value);
        producer.commitTransaction();
        long deadlineNanos = System.nanoTime() + Duration.ofMinutes(10).toNanos();
        while (committing.contains(value)) {
            require("the arrival of the committed record " + value, System.nanoTime() < deadlineNanos, true);
            for (ConsumerRecord<String, String> record : reader.poll(Duration.ofMillis(200))) {
                require("a pending commit of " + record.value(), committing.remove(record.value()), true);
            }
        }
        committing.clear();
    }

    @SuppressWarnings("removal") // The alternative is a consumer for each group.
    private static ConsumerGroupMetadata groupMetadata(String group) {
        return new ConsumerGroupMetadata(group);
    }

    private void write(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        var _ = producer.send(
                new ProducerRecord<>(PARTITION.topic(), 0, cluster.clock().nowMs(), "key", value));
        producer.flush();
    }

    @Override
    public void close() {
        reader.close();
        if (lasting != null) {
            lasting.close(Duration.ZERO);
        }
    }
}

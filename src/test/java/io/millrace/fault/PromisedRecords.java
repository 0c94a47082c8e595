package io.millrace.fault;

import io.millrace.fault.history.HistoryChecker;
import io.millrace.fault.history.PartitionHistory;
import io.millrace.fault.history.Sightings;
import io.millrace.fault.history.Verdict;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Records written with acks=all beside some with acks=1, with the time of each acknowledgement by any clock. Owned by one thread; writes
 * on one of its own.
 */
final class PromisedRecords implements AutoCloseable {
    /** Is written with acks=1, so that there are always bytes that nobody has waited for. */
    static final String HASTY = "hasty";

    private static final String FILLER = " " + "x".repeat(300);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final String topic;
    private final List<PartitionHistory> histories;
    private final LongSupplier now;
    private final KafkaProducer<String, String> producer;
    private final KafkaProducer<String, String> hasty;
    private final Thread thread = new Thread(this::write, "promised records");
    private volatile boolean stopping;

    PromisedRecords(String bootstrap, String topic, int partitions, LongSupplier now) {
        this.topic = topic;
        this.now = now;
        this.histories = IntStream.range(0, partitions)
                .mapToObj(partition -> new PartitionHistory(topic + "-" + partition))
                .toList();
        this.producer = Clients.producer(bootstrap, Map.of("linger.ms", 0));
        this.hasty = Clients.producer(bootstrap, Map.of("acks", "1", "enable.idempotence", false));
        thread.start();
    }

    private void write() {
        for (int number = 0; !stopping; number++) {
            int partition = number % histories.size();
            PartitionHistory history = histories.get(partition);
            long sequence = history.nextSequence();
            var _ = producer.send(
                    new ProducerRecord<>(topic, partition, null, sequence + FILLER), (metadata, failure) -> {
                        if (failure == null) {
                            history.acknowledged().add(sequence, metadata.offset(), now.getAsLong());
                        }
                    });
            var ignored = hasty.send(new ProducerRecord<>(HASTY, 0, null, FILLER));
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Compares the logs of a node with what was acknowledged up to a time. */
    Verdict check(String bootstrap, long at) {
        Verdict verdict = Verdict.BLANK;
        for (int partition = 0; partition < histories.size(); partition++) {
            PartitionHistory known = upTo(histories.get(partition), at);
            read(bootstrap, new TopicPartition(topic, partition), known.log());
            verdict = verdict.and(HistoryChecker.check(known));
        }
        return verdict;
    }

    private static PartitionHistory upTo(PartitionHistory all, long at) {
        PartitionHistory known = new PartitionHistory(all.partition());
        for (long sequence = 0; sequence < all.sent(); sequence++) {
            known.nextSequence();
        }
        Sightings acknowledged = all.acknowledged();
        for (int index = 0; index < acknowledged.size() && acknowledged.timeMs(index) <= at; index++) {
            known.acknowledged().add(acknowledged.sequence(index), acknowledged.offset(index), 0);
        }
        return known;
    }

    private static void read(String bootstrap, TopicPartition partition, Sightings log) {
        try (KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, Map.of("fetch.max.wait.ms", 20))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    String value = record.value();
                    log.add(Long.parseLong(value.substring(0, value.indexOf(' '))), record.offset(), 0);
                });
            }
        }
    }

    /** Ends writing, and returns when all is acknowledged. */
    void stop() {
        stopping = true;
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        producer.close();
        hasty.close();
    }

    @Override
    public void close() {
        stop();
    }
}

package io.millrace.feature.queues.ordering;

import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Creates records that are numbered within their key, and checks the order in which they arrive. Thread-safe. */
final class KeySequences {
    private static final int DIGITS = 100;

    private final String topic;
    private final Random random = new Random(1);
    private final int[] created;
    private final int[] received;
    private long redeliveries;

    KeySequences(String topic, int keys) {
        this.topic = topic;
        this.created = new int[keys];
        this.received = new int[keys];
    }

    /** Returns the next record of a random key. */
    synchronized ProducerRecord<String, String> next() {
        int key = random.nextInt(created.length);
        String number = Integer.toString(++created[key]);
        return new ProducerRecord<>(topic, Integer.toString(key), "0".repeat(DIGITS - number.length()) + number);
    }

    /** Produces records and waits for their acknowledgements. */
    void produce(KafkaProducer<String, String> producer, int count) throws InterruptedException, ExecutionException {
        for (var sent : IntStream.range(0, count)
                .mapToObj(index -> producer.send(next()))
                .toList()) {
            sent.get();
        }
    }

    /** Fails unless the record is the next one of its key, or a redelivery of the latest. */
    synchronized void receive(ConsumerRecord<String, String> record) {
        int key = Integer.parseInt(record.key());
        int number = Integer.parseInt(record.value());
        if (number == received[key]) {
            redeliveries++;
        } else if (number != received[key] + 1) {
            throw new AssertionError("Record %s of key %s (offset %s) arrived after record %s."
                    .formatted(number, key, record.offset(), received[key]));
        }
        received[key] = number;
    }

    synchronized int createdCount() {
        return Arrays.stream(created).sum();
    }

    /** Returns the number of distinct records that have arrived. */
    synchronized int receivedCount() {
        return Arrays.stream(received).sum();
    }

    synchronized long redeliveries() {
        return redeliveries;
    }
}

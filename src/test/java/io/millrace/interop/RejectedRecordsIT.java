package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** A new Java producer has five requests in flight, and the broker rejects some records permanently, starting with the first. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
class RejectedRecordsIT {
    private static final Map<String, String> TOPIC_CONFIGS =
            Map.of("max.message.bytes", "2000", "cleanup.policy", "compact");
    private static final int RECORDS = 40;

    @SeededTest(rounds = 12, longRounds = 100)
    void writesAllOtherRecordsOnceAndInOrder(int repetition, ClientSession session) throws Exception {
        Random random = Seeds.random("rejected records", repetition);
        int partitions = 1 + random.nextInt(3);
        String topic = session.topic(partitions, TOPIC_CONFIGS);
        KafkaProducer<String, String> producer = session.producer(oneRecordPerBatch());
        List<Future<RecordMetadata>> rejected = new ArrayList<>();
        List<Future<RecordMetadata>> accepted = new ArrayList<>();
        List<ProducerRecord<String, String>> expected = new ArrayList<>();

        for (int i = 0; i < RECORDS; i++) {
            int partition = random.nextInt(partitions);
            if (i == 0 || random.nextInt(i < 10 ? 4 : 20) == 0) {
                rejected.add(producer.send(invalidRecord(topic, partition, random)));
            } else {
                ProducerRecord<String, String> record = validRecord(topic, partition, i);
                expected.add(record);
                accepted.add(producer.send(record));
            }
        }
        producer.flush();

        for (Future<RecordMetadata> result : rejected) {
            assertThat(ClientSession.refusal(result))
                    .isInstanceOfAny(
                            RecordTooLargeException.class,
                            InvalidRecordException.class,
                            InvalidTimestampException.class);
        }
        int[] endOffsets = new int[partitions];
        for (Future<RecordMetadata> result : accepted) {
            assertThat(result.get().offset()).isEqualTo(endOffsets[result.get().partition()]++);
        }
        assertThat(CommittedReader.read(session.bootstrap(), topic, partitions))
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(ProducerRecord::value).toList());
    }

    @SeededTest(rounds = 2, longRounds = 30)
    void transactionalProducerAbortsAndContinues(int repetition, ClientSession session) throws Exception {
        Random random = Seeds.random("rejected transaction", repetition);
        String topic = session.topic(1, TOPIC_CONFIGS);
        Map<String, Object> configs = oneRecordPerBatch();
        configs.put("transactional.id", topic);
        KafkaProducer<String, String> producer = session.producer(configs);
        producer.initTransactions();

        assertThatThrownBy(() -> transact(producer, invalidRecord(topic, 0, random)))
                .isInstanceOf(KafkaException.class);
        producer.abortTransaction();
        List<String> committed = transact(producer, validRecord(topic, 0, 0));

        assertThat(CommittedReader.read(session.bootstrap(), topic, 1)).isEqualTo(committed);
    }

    /** Commits a record and valid ones after it, and returns their values. */
    private static List<String> transact(KafkaProducer<String, String> producer, ProducerRecord<String, String> first)
            throws Exception {
        List<String> values = new ArrayList<>();
        List<Future<RecordMetadata>> results = new ArrayList<>();
        producer.beginTransaction();
        for (int i = 0; i < RECORDS; i++) {
            ProducerRecord<String, String> record = i == 0 ? first : validRecord(first.topic(), 0, i);
            values.add(record.value());
            results.add(producer.send(record));
        }
        producer.commitTransaction();
        assertThat(results).allMatch(Future::isDone);
        return values;
    }

    private static Map<String, Object> oneRecordPerBatch() {
        return new HashMap<>(Map.of("batch.size", 1, "request.timeout.ms", 20_000, "delivery.timeout.ms", 30_000));
    }

    private static ProducerRecord<String, String> validRecord(String topic, int partition, int number) {
        return new ProducerRecord<>(topic, partition, "key " + number, number + "x".repeat(200));
    }

    private static ProducerRecord<String, String> invalidRecord(String topic, int partition, Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> new ProducerRecord<>(topic, partition, "too large", "x".repeat(3_000));
            case 1 -> new ProducerRecord<>(topic, partition, null, "no key".repeat(40));
            default -> new ProducerRecord<>(topic, partition, Long.MAX_VALUE / 2, "in the future", "x".repeat(200));
        };
    }
}

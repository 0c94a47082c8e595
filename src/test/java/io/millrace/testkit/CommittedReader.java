package io.millrace.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads what is committed, from the start of each partition to where it ends now. Stateless. */
public final class CommittedReader {
    private CommittedReader() {}

    /** Values of all partitions, in the order of each; up to the last stable offsets. */
    public static List<String> read(String bootstrap, String topic, int partitionCount) {
        return read(bootstrap, Map.of(), topic, partitionCount);
    }

    /** Reads with further client configs, such as credentials. */
    public static List<String> read(String bootstrap, Map<String, Object> configs, String topic, int partitionCount) {
        Map<String, Object> all = new HashMap<>(configs);
        all.put("isolation.level", "read_committed");
        try (KafkaConsumer<String, String> consumer = Clients.consumer(bootstrap, all)) {
            List<TopicPartition> partitions = IntStream.range(0, partitionCount)
                    .mapToObj(number -> new TopicPartition(topic, number))
                    .toList();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            List<String> values = new ArrayList<>();
            Await.until("all that is committed", ClientSession.PATIENCE, () -> {
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200))) {
                    values.add(each.value());
                }
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
            return values;
        }
    }
}

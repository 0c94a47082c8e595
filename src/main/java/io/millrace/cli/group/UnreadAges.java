package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.monitoring.clients.TopicActivity;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the first unconsumed record of a group in each partition to determine its age. Confined to its command. */
final class UnreadAges {
    private static final Logger log = LoggerFactory.getLogger(UnreadAges.class);

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final int FETCH_BYTES = 64 * 1024;

    private final ClientOptions client;

    UnreadAges(ClientOptions client) {
        this.client = client;
    }

    /**
     * The unconsumed records at a set of offsets.
     *
     * @param timestampsMs the timestamp of the first record in each partition; partitions that timed out are omitted
     * @param emptyPartitions the partitions in which only markers and aborted records remain
     */
    record Unread(Map<TopicPartition, Long> timestampsMs, Set<TopicPartition> emptyPartitions) {}

    /**
     * Reads the first record at or after each offset.
     *
     * @param ends the last stable offset of each partition
     */
    Unread readFirstUnread(Map<TopicPartition, Long> positions, Map<TopicPartition, Long> ends) {
        Unread unread = new Unread(new HashMap<>(), new HashSet<>());
        if (positions.isEmpty()) {
            return unread;
        }
        try (var consumer = consumer("earliest", "read_committed")) {
            consumer.assign(positions.keySet());
            positions.forEach(consumer::seek);
            for (long turn = 0; turn < turns() && !consumer.paused().containsAll(positions.keySet()); turn++) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT)) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    if (unread.timestampsMs().putIfAbsent(partition, record.timestamp()) == null) {
                        consumer.pause(List.of(partition));
                    }
                }
                for (TopicPartition partition : positions.keySet()) {
                    if (!consumer.paused().contains(partition)
                            && consumer.position(partition) >= Groups.known(ends, partition)) {
                        unread.emptyPartitions().add(partition);
                        consumer.pause(List.of(partition));
                    }
                }
            }
        } catch (TopicAuthorizationException denied) {
            log.debug("Not authorized to read the unconsumed records; their age is unknown", denied);
        } catch (KafkaException failure) {
            if (!(failure.getCause() instanceof InvalidRecordException)) {
                throw failure;
            }
            log.warn("Some ages are unknown, because an unconsumed record is malformed. {}", failure.getMessage());
        }
        return unread;
    }

    /**
     * Returns those of some offsets before the earliest one that can still be read, because retention is waiting for a reader or
     * a view has left out the deleted records. The result is empty if the user may not read them.
     */
    Set<TopicPartition> readable(Map<TopicPartition, Long> positions) {
        Set<TopicPartition> readable = new HashSet<>();
        if (positions.isEmpty()) {
            return readable;
        }
        Set<TopicPartition> unknown = new HashSet<>(positions.keySet());
        try (var consumer = consumer("none", "read_uncommitted")) {
            consumer.assign(unknown);
            positions.forEach(consumer::seek);
            for (long turn = 0; turn < turns() && !unknown.isEmpty(); turn++) {
                try {
                    consumer.poll(POLL_TIMEOUT);
                } catch (OffsetOutOfRangeException outOfRange) {
                    unknown.removeAll(outOfRange.partitions());
                }
                unknown.stream()
                        .filter(partition -> consumer.position(partition) > Groups.known(positions, partition))
                        .forEach(readable::add);
                unknown.removeAll(readable);
                consumer.assign(unknown);
            }
        } catch (KafkaException failure) {
            log.debug("Cannot read at the committed offsets, so they count as out of range", failure);
        }
        return readable;
    }

    private long turns() {
        return Math.max(1, client.timeoutMs() / POLL_TIMEOUT.toMillis());
    }

    private KafkaConsumer<byte[], byte[]> consumer(String reset, String isolation) {
        Map<String, Object> properties = client.properties(Map.of(
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                reset,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                isolation,
                ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
                FETCH_BYTES,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false));
        properties.put(ConsumerConfig.CLIENT_ID_CONFIG, TopicActivity.LAG_CHECK_CLIENT_ID);
        return new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}

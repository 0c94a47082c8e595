package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.runtime.LogEndAndEpoch;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Finds where local logs diverge from those of a source cluster. Like a consumer after a leader election, it sends its
 * last leader epoch and receives that epoch's end offset. Stateless; blocks.
 */
final class LogDivergenceFinder {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private LogDivergenceFinder() {}

    /**
     * Returns, for each partition, the first offset at which the two logs differ or one of them ends.
     *
     * @param client the Kafka client config
     * @param there the source's log end offsets and leader epochs
     */
    static Map<TopicPartition, Long> find(
            Map<String, Object> client,
            Map<TopicPartition, LogEndAndEpoch> here,
            Map<TopicPartition, ListOffsetsResultInfo> there) {
        Map<TopicPartition, Long> shared = new HashMap<>();
        Map<TopicPartition, LogEndAndEpoch> parted = new HashMap<>();
        here.forEach((partition, tip) -> {
            ListOffsetsResultInfo source = there.get(partition);
            if (source != null) {
                shared.put(partition, Math.min(tip.endOffset(), source.offset()));
                // A source that is not in a later epoch has not diverged, and would not recognize our epoch.
                if (tip.endOffset() > 0 && source.leaderEpoch().orElse(-1) > tip.leaderEpoch()) {
                    parted.put(partition, tip);
                }
            }
        });
        if (!parted.isEmpty()) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.keySet().removeIf(name -> name.startsWith("group."));
            settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
            settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
            try (KafkaConsumer<byte[], byte[]> consumer =
                    new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                Set<TopicPartition> partitions = Set.copyOf(parted.keySet());
                consumer.assign(partitions);
                // Discovers the leaders. Without their epochs, the consumer would skip validation.
                consumer.endOffsets(partitions, TIMEOUT);
                while (!parted.isEmpty()) {
                    validate(consumer, parted, shared);
                }
            }
        }
        return shared;
    }

    /**
     * Moves at least one partition from {@code open} to {@code shared}. If several leaders report a truncation at once, the consumer
     * keeps only one error, and asks the others again only after its request timeout, or after a seek.
     */
    private static void validate(
            KafkaConsumer<byte[], byte[]> consumer,
            Map<TopicPartition, LogEndAndEpoch> open,
            Map<TopicPartition, Long> shared) {
        open.forEach((partition, tip) ->
                consumer.seek(partition, new OffsetAndMetadata(tip.endOffset(), Optional.of(tip.leaderEpoch()), "")));
        try {
            for (TopicPartition partition : Set.copyOf(open.keySet())) {
                shared.merge(partition, consumer.position(partition, TIMEOUT), Math::min);
                open.remove(partition);
            }
        } catch (LogTruncationException truncated) {
            truncated.divergentOffsets().forEach((partition, at) -> shared.merge(partition, at.offset(), Math::min));
            for (TopicPartition partition :
                    truncated.offsetOutOfRangePartitions().keySet()) {
                open.remove(partition);
                consumer.seek(partition, shared.getOrDefault(partition, 0L));
            }
        }
    }
}

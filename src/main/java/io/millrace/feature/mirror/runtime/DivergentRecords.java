package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the records that only this cluster has in topics that are about to become mirrors. These records will be
 * truncated. Stateless.
 */
final class DivergentRecords {
    private DivergentRecords() {}

    /**
     * Returns the count by topic, 0 if the source has everything. Omits topics that do not exist here or are already
     * mirrors.
     */
    static Future<Map<String, Long>> count(
            ClusterImage image, List<String> topics, LogViews logs, MirrorSource source) {
        return find(image, topics, logs, source).map(ranges -> {
            Map<String, Long> own = new HashMap<>();
            ranges.forEach((partition, range) ->
                    own.merge(partition.topic(), range.endExclusive() - range.start(), Long::sum));
            return own;
        });
    }

    /** For each partition, the offsets from where the two logs diverge to the end of the local one. */
    static Future<Map<TopicPartition, OffsetRange>> find(
            ClusterImage image, List<String> topics, LogViews logs, MirrorSource source) {
        Map<TopicPartition, Integer> terms = new HashMap<>();
        for (String name : topics) {
            image.topic(name)
                    .filter(topic -> image.mirrors().sourceOf(topic.id()).isEmpty())
                    .ifPresent(topic -> terms.putAll(leaderEpochs(topic)));
        }
        if (terms.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        return logs.endOffsets(List.copyOf(terms.keySet())).compose(ends -> {
            if (ends.size() < terms.size()) {
                return Future.failedFuture(new MirrorSourceException(
                        ("Cannot count the records to truncate, because %s no available leader on this"
                                        + " cluster. Try again when every partition has a leader.")
                                .formatted(Amounts.count(
                                        terms.size() - ends.size(), "partition has", "partitions have"))));
            }
            Map<TopicPartition, LogEndAndEpoch> tips = new HashMap<>();
            terms.forEach((partition, term) ->
                    tips.put(partition, new LogEndAndEpoch(ends.getOrDefault(partition, 0L), term)));
            return source.divergenceOffsets(tips).map(shared -> {
                Map<TopicPartition, OffsetRange> own = new HashMap<>();
                ends.forEach((partition, end) ->
                        own.put(partition, new OffsetRange(shared.getOrDefault(partition, end), end)));
                return own;
            });
        });
    }

    private static Map<TopicPartition, Integer> leaderEpochs(TopicRegistration topic) {
        Map<TopicPartition, Integer> terms = new HashMap<>();
        topic.partitions()
                .forEach(partition ->
                        terms.put(new TopicPartition(topic.name(), partition.partition()), partition.leaderEpoch()));
        return terms;
    }
}

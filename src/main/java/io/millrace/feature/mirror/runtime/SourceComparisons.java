package io.millrace.feature.mirror.runtime;

import static io.millrace.common.concurrent.UseCases.await;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.NameFilter;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares mirror topics with their source before promotion. Stateless and thread-safe. */
final class SourceComparisons {
    private final OpenLinks open;
    private final ClusterView cluster;
    private final LogViews logs;

    SourceComparisons(OpenLinks open, ClusterView cluster, LogViews logs) {
        this.open = open;
        this.cluster = cluster;
        this.logs = logs;
    }

    /**
     * The source's end offsets, and how many of its records are not mirrored. Immutable.
     *
     * @param missing omits partitions that are caught up
     * @param topics the mirror topics that were compared, including those that the source has deleted
     */
    record Comparison(
            Map<TopicPartition, Long> sourceEnds,
            Map<TopicPartition, Long> missing,
            List<String> recreated,
            Set<String> topics) {
        /** Returns how many offsets the source wrote after an earlier comparison, omitting unchanged partitions. */
        Map<TopicPartition, Long> writtenSince(Comparison earlier) {
            Map<TopicPartition, Long> more = new HashMap<>();
            sourceEnds.forEach((partition, end) -> {
                long before = earlier.sourceEnds().getOrDefault(partition, 0L);
                if (end > before) {
                    more.put(partition, end - before);
                }
            });
            return more;
        }

        /** The topics whose missing records are unknown, because the source has recreated them or no longer lists them. */
        List<String> uncompared() {
            Set<String> compared =
                    sourceEnds.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
            return topics.stream()
                    .filter(topic -> !compared.contains(topic))
                    .sorted()
                    .toList();
        }
    }

    /** Succeeds if the source responds to a metadata request. */
    Future<Void> probe(String link) {
        return open.source(link).compose(source -> source.topics(name -> false)).mapEmpty();
    }

    /** Compares mirror topics with their source. Call it in a use case. */
    Comparison compare(String link, NameFilter names) {
        Map<String, TopicId> ids = MirrorDecisions.mirroringTopics(cluster.image(), link).stream()
                .filter(topic -> names.matches(topic.name()))
                .collect(Collectors.toMap(TopicRegistration::name, TopicRegistration::id));
        MirrorSource source = await(open.source(link));
        List<TopicPartition> partitions = new ArrayList<>();
        List<String> remade = new ArrayList<>();
        for (RemoteTopic topic : await(source.topics(ids::containsKey))) {
            if (topic.id().equals(ids.get(topic.name()))) {
                IntStream.range(0, topic.partitions())
                        .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition)));
            } else {
                remade.add(topic.name());
            }
        }
        // Read the source first, so that records written in between do not count as missing.
        Map<TopicPartition, Long> there = await(source.endOffsets(partitions));
        Map<TopicPartition, Long> here = await(logs.endOffsets(partitions));
        return new Comparison(
                there, missing(there, here), remade.stream().sorted().toList(), ids.keySet());
    }

    private static Map<TopicPartition, Long> missing(Map<TopicPartition, Long> there, Map<TopicPartition, Long> here) {
        Map<TopicPartition, Long> missing = new HashMap<>();
        there.forEach((partition, end) -> {
            long left = end - here.getOrDefault(partition, 0L);
            if (left > 0) {
                missing.put(partition, left);
            }
        });
        return missing;
    }

    /** Returns how many of the source's groups the link mirrors. */
    Future<Integer> groups(String link) {
        return open.source(link).compose(MirrorSource::groups).map(found -> (int) found.stream()
                .filter(group -> cluster.image().mirrors().links().values().stream()
                        .anyMatch(known -> known.name().equals(link) && LocalGroups.isMirrored(known, group)))
                .count());
    }

    /** Returns the records written at the source since a comparison. After promotion they are no longer mirrored. */
    Future<Map<TopicPartition, Long>> writtenSince(String link, Comparison comparison) {
        return open.source(link)
                .compose(source ->
                        source.endOffsets(List.copyOf(comparison.sourceEnds().keySet())))
                .map(now -> new Comparison(now, Map.of(), List.of(), Set.of()).writtenSince(comparison));
    }
}

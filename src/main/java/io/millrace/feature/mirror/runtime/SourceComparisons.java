package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.NameFilter;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares mirror topics with their source before promotion. Stateless and thread-safe. */
public final class SourceComparisons {
    /**
     * The pause between two comparisons. Slower producers are detected by their {@link
     * io.millrace.feature.mirror.compare.QuietPeriod}.
     */
    private static final long QUIET_MS = 1_000;

    private final Vertx vertx;
    private final OpenLinks open;
    private final ClusterView cluster;
    private final LogViews logs;

    SourceComparisons(Vertx vertx, OpenLinks open, ClusterView cluster, LogViews logs) {
        this.vertx = vertx;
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
    public record Comparison(
            Map<TopicPartition, Long> sourceEnds,
            Map<TopicPartition, Long> missing,
            List<String> recreated,
            Set<String> topics) {
        /** Returns how many offsets the source wrote after an earlier comparison, omitting unchanged partitions. */
        public Map<TopicPartition, Long> writtenSince(Comparison earlier) {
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
        public List<String> uncompared() {
            Set<String> compared =
                    sourceEnds.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
            return topics.stream()
                    .filter(topic -> !compared.contains(topic))
                    .sorted()
                    .toList();
        }
    }

    /** Succeeds if the source responds to a metadata request. */
    public Future<Void> probe(String link) {
        return open.source(link).compose(source -> source.topics(name -> false)).mapEmpty();
    }

    /** Compares mirror topics with their source. */
    public Future<Comparison> compare(String link, NameFilter names) {
        List<TopicRegistration> following = MirrorDecisions.mirroringTopics(cluster.image(), link).stream()
                .filter(topic -> names.matches(topic.name()))
                .toList();
        Map<String, TopicRegistration> byName =
                following.stream().collect(Collectors.toMap(TopicRegistration::name, topic -> topic));
        return open.source(link)
                .compose(source -> source.topics(byName::containsKey).compose(found -> {
                    List<TopicPartition> partitions = new ArrayList<>();
                    List<String> remade = new ArrayList<>();
                    for (RemoteTopic topic : found) {
                        if (topic.id()
                                .equals(Objects.requireNonNull(byName.get(topic.name()))
                                        .id())) {
                            IntStream.range(0, topic.partitions())
                                    .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition)));
                        } else {
                            remade.add(topic.name());
                        }
                    }
                    // Read the source first, so that records written in between do not count as missing.
                    return source.endOffsets(partitions)
                            .compose(there -> logs.endOffsets(partitions)
                                    .map(here -> new Comparison(
                                            there,
                                            missing(there, here),
                                            remade.stream().sorted().toList(),
                                            byName.keySet())));
                }));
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

    /** Compares again after a pause, to detect producers that still write to the source. */
    public Future<Comparison> compareLater(String link, NameFilter names) {
        return vertx.timer(QUIET_MS).compose(passed -> compare(link, names));
    }

    /** Returns how many of the source's groups the link mirrors. */
    public Future<Integer> groups(String link) {
        return open.source(link).compose(MirrorSource::groups).map(found -> (int) found.stream()
                .filter(group -> cluster.image().mirrors().links().values().stream()
                        .anyMatch(known -> known.name().equals(link) && LocalGroups.isMirrored(known, group)))
                .count());
    }

    /** Returns the records written at the source since a comparison. After promotion they are no longer mirrored. */
    public Future<Map<TopicPartition, Long>> writtenSince(String link, Comparison comparison) {
        return open.source(link)
                .compose(source ->
                        source.endOffsets(List.copyOf(comparison.sourceEnds().keySet())))
                .map(now -> new Comparison(now, Map.of(), List.of(), Set.of()).writtenSince(comparison));
    }
}

package io.millrace.mirror;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.MirrorLink;
import io.millrace.cluster.MirrorTopic;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.EpochEnd;
import io.millrace.common.TopicPartition;
import io.millrace.mirror.MirrorSource.FoundGroup;
import io.millrace.mirror.MirrorSource.FoundPosition;
import io.millrace.mirror.MirrorSource.FoundTopic;
import io.millrace.mirror.compare.OffsetRange;
import io.millrace.mirror.compare.WayBackGroup;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds records that only the source has in topics that were promoted: a producer was not stopped, or a failover came first. The offset of
 * the cut-over is where the leader epochs of the source end in the local log. Confined to one context.
 */
final class LeftBehindWatch {
    private final ClusterView cluster;
    private final LedPartitions led;

    /** By link. Retention removes old leader epochs from the log, so the offset of the cut-over is kept from the first check. */
    private final Map<String, Map<TopicPartition, Checked>> checked = new HashMap<>();

    /** @param hasRecords whether there are records between the two offsets, and not only transaction markers */
    private record Checked(long cutOver, long sourceEnd, boolean hasRecords) {}

    LeftBehindWatch(ClusterView cluster, LedPartitions led) {
        this.cluster = cluster;
        this.led = led;
    }

    void retain(Set<String> links) {
        checked.keySet().retainAll(links);
    }

    /** The topics that came by a link and are writable now. */
    static List<TopicRegistration> promoted(ClusterImage image, String link) {
        return image.mirrors().topics().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().follows() && entry.getValue().link().equals(link))
                .flatMap(entry -> image.topic(entry.getKey()).stream())
                .toList();
    }

    /** The number of offsets that were left behind in the partitions that this node leads, for those that have any. */
    Future<Map<TopicPartition, Long>> check(String link, MirrorSource source) {
        List<HostedPartition> partitions = led.of(promoted(cluster.image(), link));
        if (partitions.isEmpty()) {
            checked.remove(link);
            return Future.succeededFuture(Map.of());
        }
        Set<String> names = partitions.stream()
                .map(hosted -> hosted.topicPartition().topic())
                .collect(Collectors.toSet());
        return source.topics(names::contains).compose(found -> {
            Map<TopicPartition, Checked> before = checked.getOrDefault(link, Map.of());
            Map<TopicPartition, Long> cutOvers = cutOvers(partitions, found);
            cutOvers.replaceAll((partition, offset) -> before.containsKey(partition)
                    ? Math.min(offset, before.get(partition).cutOver())
                    : offset);
            return source.ends(List.copyOf(cutOvers.keySet()))
                    .compose(ends -> inspect(source, cutOvers, ends, before))
                    .onSuccess(now -> checked.put(link, now))
                    .compose(now -> withoutWayBack(source, now));
        });
    }

    /** Without topics that the source mirrors from here by now. The leader of partition 0 also checks partitions that only the source has. */
    private Map<TopicPartition, Long> cutOvers(List<HostedPartition> partitions, List<FoundTopic> found) {
        Map<String, FoundTopic> byName = found.stream().collect(Collectors.toMap(FoundTopic::name, topic -> topic));
        Map<TopicPartition, Long> cutOvers = new HashMap<>();
        for (HostedPartition hosted : partitions) {
            TopicPartition partition = hosted.topicPartition();
            FoundTopic there = byName.get(partition.topic());
            if (there == null
                    || there.settings().containsKey(MirrorLink.SETTING)
                    || partition.partition() >= there.partitions()) {
                continue;
            }
            // A producer that was not stopped can also auto-create a topic that was deleted at the source.
            cutOvers.put(partition, there.id().equals(hosted.topicId()) ? cutOver(hosted) : 0);
            if (partition.partition() == 0) {
                int here = cluster.image()
                        .topic(hosted.topicId())
                        .map(topic -> topic.partitions().size())
                        .orElse(there.partitions());
                IntStream.range(here, there.partitions())
                        .forEach(added -> cutOvers.put(new TopicPartition(there.name(), added), 0L));
            }
        }
        return cutOvers;
    }

    private static long cutOver(HostedPartition hosted) {
        return hosted.log()
                .endOffsetForEpoch(
                        MirrorTopic.lastMirroredEpoch(hosted.snapshot().leaderEpoch()))
                .map(EpochEnd::endOffsetExclusive)
                .orElseGet(() -> LedPartitions.end(hosted));
    }

    /** A transaction that was open at the cut-over ends at the source with a marker, so new offsets are read before they count. */
    private static Future<Map<TopicPartition, Checked>> inspect(
            MirrorSource source,
            Map<TopicPartition, Long> cutOvers,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, Checked> before) {
        Map<TopicPartition, Checked> now = new HashMap<>();
        Map<TopicPartition, OffsetRange> unread = new HashMap<>();
        ends.forEach((partition, end) -> {
            long cutOver = cutOvers.getOrDefault(partition, 0L);
            Checked last = before.getOrDefault(partition, new Checked(cutOver, cutOver, false));
            now.put(partition, new Checked(cutOver, end, end > cutOver && last.hasRecords()));
            if (end > Math.max(cutOver, last.sourceEnd()) && !last.hasRecords()) {
                unread.put(partition, new OffsetRange(cutOver, end));
            }
        });
        return source.starts(List.copyOf(unread.keySet()))
                .compose(starts -> {
                    unread.replaceAll((partition, range) -> OffsetRange.tail(
                            Math.max(range.start(), starts.getOrDefault(partition, 0L)), range.endExclusive()));
                    return source.checksums(unread);
                })
                .map(read -> {
                    unread.forEach((partition, range) -> now.computeIfPresent(partition, (key, known) -> {
                        boolean onlyMarkers =
                                range.start() == known.cutOver() && List.of().equals(read.get(partition));
                        return new Checked(known.cutOver(), known.sourceEnd(), !onlyMarkers);
                    }));
                    return now;
                });
    }

    /** {@code mirror back} writes to the source on purpose, and checks by itself that no other producer does. */
    private static Future<Map<TopicPartition, Long>> withoutWayBack(
            MirrorSource source, Map<TopicPartition, Checked> checked) {
        if (checked.values().stream().noneMatch(Checked::hasRecords)) {
            return Future.succeededFuture(Map.of());
        }
        return source.offsets(List.of(new FoundGroup(WayBackGroup.ID, "classic", Optional.empty())))
                .map(offsets -> {
                    Map<TopicPartition, FoundPosition> wayBack =
                            offsets.found().getOrDefault(WayBackGroup.ID, Map.of());
                    Map<TopicPartition, Long> leftBehind = new HashMap<>();
                    checked.forEach((partition, known) -> {
                        FoundPosition progress = wayBack.get(partition);
                        if (known.hasRecords()
                                && (progress == null || !WayBackGroup.beganAt(progress.metadata(), known.cutOver()))) {
                            leftBehind.put(partition, known.sourceEnd() - known.cutOver());
                        }
                    });
                    return leftBehind;
                });
    }
}

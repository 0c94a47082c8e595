package io.millrace.feature.mirror.runtime;

import io.millrace.common.EpochEnd;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds records of promoted topics that exist only at the source, because a producer was not stopped or a failover
 * happened first. The cut-over offset is where the source's leader epochs end in the local log. Confined to one
 * context.
 */
final class UnmirroredRecordsMonitor {
    private final Vertx vertx;
    private final ClusterView cluster;
    private final LedPartitions led;
    private final Map<String, LinkState> links = new HashMap<>();

    /** @param checked retention removes old leader epochs from the log, so the offset of the cut-over is kept from the first check */
    private record LinkState(
            Map<TopicPartition, Checked> checked,
            FailbackWriteMonitor failbackMonitor,
            SplitTransactions transactions) {}

    /** @param hasRecords whether there are records between the two offsets, and not only transaction markers */
    private record Checked(long cutOver, long sourceEnd, boolean hasRecords) {}

    /**
     * The records that only the source has, for the partitions that this broker leads. Immutable.
     *
     * @param offsets the number of unmirrored offsets, for the partitions that have any
     * @param openTransactions the partitions with a transaction that was open at the cut-over and may still be
     *     committed at the source
     */
    record Unmirrored(Map<TopicPartition, Long> offsets, Set<TopicPartition> openTransactions) {}

    UnmirroredRecordsMonitor(Vertx vertx, ClusterView cluster, LedPartitions led) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.led = led;
    }

    void retain(Set<String> names) {
        links.keySet().retainAll(names);
    }

    /** Returns the topics that a link mirrored and that are now writable. */
    static List<TopicRegistration> promoted(ClusterImage image, String link) {
        return image.mirrors().topics().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().mirroring() && entry.getValue().link().equals(link))
                .flatMap(entry -> image.topic(entry.getKey()).stream())
                .toList();
    }

    Future<Unmirrored> check(String link, MirrorSource source) {
        List<HostedPartition> partitions = led.of(promoted(cluster.image(), link));
        if (partitions.isEmpty()) {
            links.remove(link);
            return Future.succeededFuture(new Unmirrored(Map.of(), Set.of()));
        }
        LinkState watched = links.computeIfAbsent(
                link,
                first -> new LinkState(new HashMap<>(), new FailbackWriteMonitor(), new SplitTransactions(vertx)));
        Set<String> names = partitions.stream()
                .map(hosted -> hosted.topicPartition().topic())
                .collect(Collectors.toSet());
        return source.topics(names::contains).compose(found -> {
            Map<TopicPartition, Checked> before = Map.copyOf(watched.checked());
            Map<TopicPartition, Long> cutOvers = cutOvers(partitions, found);
            cutOvers.replaceAll((partition, offset) -> before.containsKey(partition)
                    ? Math.min(offset, before.get(partition).cutOver())
                    : offset);
            return source.endOffsets(List.copyOf(cutOvers.keySet()))
                    .compose(ends -> inspect(source, cutOvers, ends, before))
                    .compose(now -> {
                        watched.checked().clear();
                        watched.checked().putAll(now);
                        return watched.failbackMonitor().countForeignWrites(source, withRecords(now));
                    })
                    .compose(after -> watched.transactions()
                            .check(source, partitions, cutOvers)
                            .map(split -> {
                                Map<TopicPartition, Long> offsets = new HashMap<>(after);
                                split.committed()
                                        .forEach((partition, count) -> offsets.merge(partition, count, Long::sum));
                                return new Unmirrored(offsets, split.open());
                            }));
        });
    }

    /**
     * Excludes topics that the source now mirrors from this cluster. The leader of partition 0 also checks partitions
     * that only the source has.
     */
    private Map<TopicPartition, Long> cutOvers(List<HostedPartition> partitions, List<RemoteTopic> found) {
        Map<String, RemoteTopic> byName = found.stream().collect(Collectors.toMap(RemoteTopic::name, topic -> topic));
        Map<TopicPartition, Long> cutOvers = new HashMap<>();
        for (HostedPartition hosted : partitions) {
            TopicPartition partition = hosted.topicPartition();
            RemoteTopic there = byName.get(partition.topic());
            if (there == null
                    || there.settings().containsKey(MirrorLink.TOPIC_CONFIG_KEY)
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
        return source.logStartOffsets(List.copyOf(unread.keySet()))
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

    private static Map<TopicPartition, OffsetRange> withRecords(Map<TopicPartition, Checked> checked) {
        return checked.entrySet().stream()
                .filter(entry -> entry.getValue().hasRecords())
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new OffsetRange(
                                entry.getValue().cutOver(), entry.getValue().sourceEnd())));
    }
}

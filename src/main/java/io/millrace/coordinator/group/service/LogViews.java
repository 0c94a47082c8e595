package io.millrace.coordinator.group.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.UnreadRecords;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.HoldSettings;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.service.ViewReader;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects logs at the committed offsets of groups: directly for partitions that this broker leads, and through their
 * leaders for the others. Thread-safe because it has no mutable state.
 */
public final class LogViews {
    private static final Logger log = LoggerFactory.getLogger(LogViews.class);

    private static final long PEER_TIMEOUT_MS = 3_000;

    private final int nodeId;
    private final HostedPartitions directory;
    private final ClusterView cluster;
    private final LeadershipCheck leadership;
    private final BlockingPool coldReads;
    private final PeerCalls peers;
    private final Optional<ViewReader> viewReader;

    public LogViews(
            int nodeId,
            HostedPartitions directory,
            ClusterView cluster,
            LeadershipCheck leadership,
            BlockingPool coldReads,
            PeerCalls peers,
            Optional<ViewReader> viewReader) {
        this.viewReader = viewReader;
        this.nodeId = nodeId;
        this.directory = directory;
        this.cluster = cluster;
        this.leadership = leadership;
        this.coldReads = coldReads;
        this.peers = peers;
    }

    /** Starts serving requests from other brokers. */
    Future<Void> serve() {
        return peers.serve(LogViewMessages.KIND, places -> inspectLocal(places).map(Outcome::done));
    }

    /** Returns the state of the logs at these offsets, omitting unavailable ones. Never fails. */
    Future<Map<LogViewMessages.PartitionOffset, LogView>> viewsAt(List<LogViewMessages.PartitionOffset> offsets) {
        // Many groups are at the same offset: it is looked up once.
        List<LogViewMessages.PartitionOffset> distinct =
                offsets.stream().distinct().toList();
        return new PeerSplit<>(distinct, offset -> leaderOf(offset.partition()))
                .<Optional<LogView>>send(this::queryLeader, error -> Optional.empty())
                .map(found -> {
                    Map<LogViewMessages.PartitionOffset, LogView> views = new HashMap<>();
                    Iterator<Optional<LogView>> next = found.iterator();
                    distinct.forEach(offset -> next.next().ifPresent(view -> views.put(offset, view)));
                    return views;
                });
    }

    /** Returns the end offsets visible to consumers, omitting unavailable partitions. Never fails. */
    public Future<Map<TopicPartition, Long>> endOffsets(List<TopicPartition> partitions) {
        List<LogViewMessages.PartitionOffset> positions = partitions.stream()
                .map(partition -> new LogViewMessages.PartitionOffset(partition, LogViewMessages.NO_OFFSET))
                .toList();
        return viewsAt(positions).map(views -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            views.forEach((position, view) -> ends.put(position.partition(), view.highWatermark()));
            return ends;
        });
    }

    /** Returns the state of each log at an offset. A partition is missing if its leader did not respond. */
    public Future<Map<TopicPartition, LogView>> viewsAt(Map<TopicPartition, Long> offsets) {
        return viewsAt(offsets.entrySet().stream()
                        .map(offset -> new LogViewMessages.PartitionOffset(offset.getKey(), offset.getValue()))
                        .toList())
                .map(views -> views.entrySet().stream()
                        .collect(Collectors.toMap(view -> view.getKey().partition(), Map.Entry::getValue)));
    }

    boolean exists(TopicPartition partition) {
        return cluster.image()
                .topic(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()))
                .isPresent();
    }

    /** Returns whether the retention of a partition waits for a group. */
    boolean isHeldBy(String groupId, TopicPartition partition) {
        ClusterImage image = cluster.image();
        return image.topic(partition.topic())
                .flatMap(topic -> image.topic(image.logIdOf(topic)))
                .map(topic -> topic.overrides().get(HoldSettings.GROUPS_KEY))
                .filter(groups -> HoldSettings.groupsIn(groups).contains(groupId))
                .isPresent();
    }

    /** Returns whether a partition is mirrored from another cluster. */
    boolean isMirror(TopicPartition partition) {
        ClusterImage image = cluster.image();
        return image.topic(partition.topic())
                .filter(topic -> image.mirrors().sourceOf(image.logIdOf(topic)).isPresent())
                .isPresent();
    }

    Outcome<Integer> leaderOf(TopicPartition partition) {
        return cluster.image().leaderOf(partition);
    }

    private Future<Outcome<List<Optional<LogView>>>> queryLeader(
            int leader, List<LogViewMessages.PartitionOffset> offsets) {
        return leader == nodeId
                ? inspectLocal(offsets).map(Outcome::done)
                : peers.call(leader, LogViewMessages.KIND, offsets, PEER_TIMEOUT_MS);
    }

    /** Returns results in request order; empty for partitions that this broker is not confirmed to lead. */
    private Future<List<Optional<LogView>>> inspectLocal(List<LogViewMessages.PartitionOffset> places) {
        ClusterImage image = cluster.image();
        List<Future<Optional<HostedPartition>>> led = places.stream()
                .map(place -> confirmedLeader(image, place.partition()))
                .toList();
        return Future.all(led)
                .compose(confirmed -> coldReads.run(() -> IntStream.range(0, places.size())
                        .mapToObj(index ->
                                led.get(index).result().flatMap(hosted -> inspect(image, hosted, places.get(index))))
                        .toList()));
    }

    private Future<Optional<HostedPartition>> confirmedLeader(ClusterImage image, TopicPartition partition) {
        Optional<HostedPartition> led = image.topic(partition.topic())
                .flatMap(topic -> directory.find(image.logIdOf(topic), partition.partition()))
                .filter(LogViews::isServing);
        return led.isEmpty()
                ? Future.succeededFuture(led)
                : leadership
                        .verify(led.get(), led.get().snapshot().leaderEpoch())
                        .map(unconfirmed -> led.filter(hosted -> unconfirmed.isEmpty()));
    }

    private static boolean isServing(HostedPartition hosted) {
        return hosted.snapshot().clientError().isEmpty();
    }

    private Optional<LogView> inspect(
            ClusterImage image, HostedPartition hosted, LogViewMessages.PartitionOffset place) {
        int partition = place.partition().partition();
        return image.topic(place.partition().topic())
                .filter(topic -> isServing(hosted))
                .flatMap(topic -> inspect(hosted, nextToRead(topic, partition, place.offset()))
                        .map(found -> withDeletedGap(found, topic, partition, place.offset())));
    }

    /** If a view left out all the deleted records, the group has lost none, and the view still starts at its offset. */
    private LogView withDeletedGap(LogView found, TopicRegistration topic, int partition, long committed) {
        boolean isGap = topic.isView()
                && committed >= 0
                && committed < found.logStartOffset()
                && viewReader.isPresent()
                && viewReader.get().isGap(topic.id(), partition, committed, found.logStartOffset());
        return isGap
                ? new LogView(committed, found.lastStableOffset(), found.highWatermark(), found.firstUnconsumed())
                : found;
    }

    /** Some clients commit only the offsets of records that they received. What a view leaves out is not lag. */
    private long nextToRead(TopicRegistration topic, int partition, long committed) {
        return committed >= 0 && topic.isView() && viewReader.isPresent()
                ? viewReader.get().skipGap(topic.id(), partition, committed)
                : committed;
    }

    private static Optional<LogView> inspect(HostedPartition hosted, long offset) {
        PartitionSnapshot snapshot = hosted.snapshot();
        long stable = snapshot.lastStable().offset();
        long from =
                Math.max(offset, snapshot.logStartOffset()); // Records in remote storage are only counted, not read.
        Optional<LogView.FirstUnconsumed> unread = Optional.empty();
        try {
            if (offset >= 0 && from < stable) {
                unread = hosted.log()
                        .lookup()
                        .unreadFrom(from, stable)
                        .map(records -> firstUnconsumed(records, hosted.log().config()));
            }
        } catch (IOException unreadable) {
            log.warn("{}: failed to read the log from offset {}", hosted.topicPartition(), from, unreadable);
            return Optional.empty();
        }
        if (unread.isEmpty() && offset >= 0 && Math.max(offset, hosted.firstOffset()) < Math.min(from, stable)) {
            unread = Optional.of(LogView.FirstUnconsumed.REMOTE);
        }
        return Optional.of(new LogView(
                hosted.firstOffset(), stable, snapshot.highWatermark().offset(), unread));
    }

    private static LogView.FirstUnconsumed firstUnconsumed(UnreadRecords records, TopicConfig config) {
        boolean deletes = config.cleanupDelete();
        return new LogView.FirstUnconsumed(
                records.timestampMs(),
                deletes && config.retentionMs() >= 0
                        ? Optional.of(records.segmentTimestampMs() + config.retentionMs())
                        : Optional.empty(),
                deletes && config.retentionBytes() >= 0
                        ? Optional.of(config.retentionBytes() - records.bytesAfterSegment())
                        : Optional.empty());
    }
}

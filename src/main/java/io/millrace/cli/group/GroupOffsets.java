package io.millrace.cli.group;

import io.millrace.cli.client.ClientOptions;
import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the offsets and lag of groups through the Kafka protocol. Confined to its command. */
final class GroupOffsets {
    private final Groups groups;
    private final UnreadAges ages;
    private final Clock clock;

    /** The end offset and the lag are null if they were not requested, or if the leader did not respond. */
    record Partition(
            String topic,
            int partition,
            @Nullable Long committedOffset,
            @Nullable Long endOffset,
            @Nullable Long lag,
            @Nullable Long lagMs,
            @Nullable String owner) {}

    /** A partition whose committed offset is out of range, and the retained records that a reset to its end would skip. */
    record Overtaken(String topic, int partition, long earliestOffset, long wouldSkip) {}

    GroupOffsets(Groups groups, ClientOptions client, Clock clock) {
        this.groups = groups;
        this.ages = new UnreadAges(client);
        this.clock = clock;
    }

    /** Returns the sum of the known lags. */
    static long knownLag(List<Partition> partitions) {
        return partitions.stream()
                .mapToLong(each -> Objects.requireNonNullElse(each.lag(), 0L))
                .sum();
    }

    /** Returns the lag of all partitions, or null if a part of it is unknown. */
    static @Nullable Long totalLag(List<Partition> partitions) {
        return partitions.stream().anyMatch(each -> each.lag() == null) ? null : knownLag(partitions);
    }

    List<Partition> read(ConsumerGroupDescription group, boolean withLag)
            throws InterruptedException, ExecutionException {
        SortedMap<TopicPartition, @Nullable Long> committed = Groups.byName();
        Map<TopicPartition, String> owners = Groups.owners(group);
        owners.keySet().forEach(partition -> committed.put(partition, null));
        groups.committedOffsets(group.groupId())
                .forEach((partition, offset) -> committed.put(partition, offset.offset()));
        if (withLag && group.members().isEmpty() && !group.isSimpleConsumerGroup()) {
            // Its members subscribed to whole topics, and may have left before they reached every partition.
            for (String topic : committed.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList()) {
                IntStream.range(0, groups.partitionCount(topic))
                        .forEach(index -> committed.putIfAbsent(new TopicPartition(topic, index), null));
            }
        }
        Map<TopicPartition, Long> ends = withLag ? groups.lastStableOffsets(committed.keySet()) : Map.of();
        Map<TopicPartition, Long> firstUnread = firstUnread(group, committed, ends);
        UnreadAges.Unread unread = ages.readFirstUnread(firstUnread, ends);
        List<Partition> partitions = new ArrayList<>();
        committed.forEach((partition, offset) -> {
            Long end = ends.get(partition);
            Long lag = null;
            Long lagMs = null;
            if (end != null) {
                long records = unread.emptyPartitions().contains(partition)
                        ? 0
                        : end - firstUnread.getOrDefault(partition, end);
                lag = Math.min(
                        records, groups.shareLag(group.groupId(), partition).orElse(records));
                lagMs = lag == 0 ? Long.valueOf(0) : ageMs(unread.timestampsMs().get(partition));
            }
            partitions.add(new Partition(
                    partition.topic(), partition.partition(), offset, end, lag, lagMs, owners.get(partition)));
        });
        return partitions;
    }

    /** Omits partitions whose leader does not respond. A share group skips nothing: it continues at the log start offset. */
    List<Overtaken> overtaken(ConsumerGroupDescription group, List<Partition> partitions)
            throws InterruptedException, ExecutionException {
        SortedMap<TopicPartition, Long> committed = Groups.byName();
        for (Partition each : partitions) {
            if (each.committedOffset() != null && group.type() != GroupType.SHARE) {
                committed.put(new TopicPartition(each.topic(), each.partition()), each.committedOffset());
            }
        }
        Map<TopicPartition, Long> starts = groups.availableOffsets(committed.keySet(), OffsetSpec.earliest());
        committed.entrySet().removeIf(offset -> offset.getValue() >= starts.getOrDefault(offset.getKey(), 0L));
        committed.keySet().removeAll(ages.readable(committed));
        Map<TopicPartition, Long> ends = groups.lastStableOffsets(committed.keySet());
        return committed.keySet().stream()
                .filter(ends::containsKey)
                .map(partition -> new Overtaken(
                        partition.topic(),
                        partition.partition(),
                        Groups.known(starts, partition),
                        Math.max(0, Groups.known(ends, partition) - Groups.known(starts, partition))))
                .toList();
    }

    /** Omits partitions without lag. A share group has none before its first fetch, and another group starts at the log start. */
    private Map<TopicPartition, Long> firstUnread(
            ConsumerGroupDescription group,
            Map<TopicPartition, @Nullable Long> committed,
            Map<TopicPartition, Long> ends)
            throws InterruptedException, ExecutionException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        groups.offsets(ends.keySet(), OffsetSpec.earliest()).forEach((partition, logStart) -> {
            long end = Groups.known(ends, partition);
            long from = Math.max(
                    logStart,
                    Objects.requireNonNullElse(committed.get(partition), group.type() == GroupType.SHARE ? end : 0));
            if (from < end) {
                offsets.put(partition, from);
            }
        });
        return offsets;
    }

    private @Nullable Long ageMs(@Nullable Long timestampMs) {
        return timestampMs == null ? null : Math.max(0, clock.nowMs() - timestampMs);
    }
}

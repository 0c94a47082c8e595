package io.millrace.restore;

import io.millrace.cluster.ClusterState;
import io.millrace.cluster.TierKey;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the directories of one node will hold. Immutable.
 *
 * @param state the metadata with which all nodes begin
 * @param copiedAt when it was copied to the store, as the store says it
 * @param logs of all replicas on the node
 * @param ends of all partitions of the cluster as they come back, exclusive
 * @param scarce compacted topics of which a majority of the nodes may have no replica of some partition
 * @param missing a line for each range of records that the bucket should have and has not, in any partition of the cluster
 */
public record Restore(
        ClusterState state,
        int nodeId,
        String copiedAt,
        List<ReplicaPlan> logs,
        Map<TopicPartition, Long> ends,
        List<String> scarce,
        List<String> missing) {
    public Restore {
        logs = List.copyOf(logs);
        ends = Map.copyOf(ends);
        scarce = List.copyOf(scarce);
        missing = List.copyOf(missing);
    }

    /** Where the records of a replica come from; the better first. */
    public enum Source {
        /** They stay in the store, and are read from there. */
        STORE,
        /** They are copied to the disk. */
        COPY,
        /** There are none. */
        NOWHERE
    }

    /** A replica of the node. */
    public record ReplicaPlan(TopicPartition partition, TopicId topicId, Source source, Optional<Backup> backup) {}

    /** Names of the topics whose best partitions come from there. */
    public List<String> topics(Source wanted) {
        Map<String, Source> sources = new TreeMap<>();
        for (ReplicaPlan log : logs) {
            sources.merge(
                    log.partition().topic(), log.source(), (before, now) -> before.compareTo(now) < 0 ? before : now);
        }
        List<String> topics = new ArrayList<>();
        sources.forEach((topic, source) -> {
            if (source == wanted) {
                topics.add(topic);
            }
        });
        return topics;
    }

    /** {@link #ends} by the ids of topics. */
    Map<TierKey, Long> endsById() {
        Map<TierKey, Long> byId = new HashMap<>();
        ends.forEach((partition, end) -> state.image()
                .topic(partition.topic())
                .ifPresent(topic -> byId.put(new TierKey(topic.id(), partition.partition()), end)));
        return byId;
    }

    /** What is copied to the disk. */
    public long copiedBytes() {
        return logs.stream()
                .mapToLong(log -> log.backup().map(Backup::sizeBytes).orElse(0L))
                .sum();
    }
}

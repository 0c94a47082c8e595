package io.millrace.feature.tiering.restore;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.FreeSpace;
import io.millrace.log.directory.RestoreLayout;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.log.MetadataBackupCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The plan for restoring one broker's log directories. Immutable.
 *
 * @param state the metadata with which all brokers start
 * @param backedUpAt when the metadata was backed up, as reported by the object store
 * @param logs the plans of all replicas on the broker
 * @param ends the restored log end offsets of all partitions in the cluster, including those of views
 * @param scarce compacted topics with a partition that has replicas on only a minority of the brokers
 * @param missing a line for each range of records that is missing from the bucket, across all partitions of the cluster
 */
public record RestorePlan(
        ClusterState state,
        int nodeId,
        String backedUpAt,
        List<ReplicaPlan> logs,
        Map<TopicPartition, Long> ends,
        List<String> scarce,
        List<String> missing) {
    public RestorePlan {
        logs = List.copyOf(logs);
        ends = Map.copyOf(ends);
        scarce = List.copyOf(scarce);
        missing = List.copyOf(missing);
    }

    /** The source of a replica's records, in order of preference. */
    public enum Source {
        /** The records stay in remote storage and are read from there. */
        STORE,
        /** The records are downloaded from a backup to local disk. */
        COPY,
        /** No records can be restored. */
        NOWHERE
    }

    /** The plan for one replica on the broker. */
    public record ReplicaPlan(TopicPartition partition, TopicId topicId, Source source, Optional<Backup> backup) {
        String directoryName() {
            return partition.topic() + "-" + partition.partition();
        }
    }

    /** Chooses the directory of each log, and fails unless all fit. */
    public RestoreLayout layOut(List<Path> logDirs, FreeSpace.Reserve reserve) throws IOException {
        Map<String, List<Long>> sizes = new HashMap<>();
        logs.forEach(log -> sizes.put(
                log.directoryName(), List.of(log.backup().map(Backup::sizeBytes).orElse(0L))));
        return new RestoreLayout(logDirs, sizes, MetadataBackupCodec.toBytes(state).length, reserve);
    }

    /** Returns the names of the topics whose most preferred source, across their partitions, is the given one. */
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

    /** Returns {@link #ends} keyed by topic ID. */
    Map<PartitionId, Long> endsById() {
        Map<PartitionId, Long> byId = new HashMap<>();
        ends.forEach((partition, end) -> state.image()
                .topic(partition.topic())
                .ifPresent(topic -> byId.put(new PartitionId(topic.id(), partition.partition()), end)));
        return byId;
    }

    /** Returns the number of bytes to download. */
    public long downloadBytes() {
        return logs.stream()
                .mapToLong(log -> log.backup().map(Backup::sizeBytes).orElse(0L))
                .sum();
    }
}

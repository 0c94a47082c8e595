package io.millrace.monitoring;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.SegmentDescription;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes this broker's replicas for operators. Thread-safe because it reads state that partitions publish. */
public final class LocalReplicas {
    private final HostedPartitions hostedPartitions;
    private final BlockingPool coldReads;

    /**
     * Creates a view of the hosted partitions.
     *
     * @param coldReads the pool for file system calls
     */
    public LocalReplicas(HostedPartitions hostedPartitions, BlockingPool coldReads) {
        this.hostedPartitions = hostedPartitions;
        this.coldReads = coldReads;
    }

    /**
     * One replica. Immutable.
     *
     * @param serves whether it is the leader and serves clients
     * @param traffic client traffic since this broker began hosting it
     */
    public record Replica(
            int partition,
            boolean serves,
            long logStartOffset,
            long logEndOffset,
            long highWatermark,
            long lastStableOffset,
            long sizeBytes,
            Path directory,
            Counts traffic) {}

    /**
     * Returns the names of the partitions in a log directory that this broker leads and clients cannot write to.
     *
     * @param full whether the directory is full, so that partitions count even without a failed write
     */
    public List<String> unwritable(Path logDirectory, boolean full) {
        return (full ? hostedPartitions.all() : hostedPartitions.faulty())
                .stream()
                        .filter(hosted ->
                                logDirectory.equals(hosted.log().directory().getParent()))
                        .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                        .filter(hosted -> full || hosted.diskError().isPresent())
                        .map(hosted -> hosted.topicPartition().toString())
                        .sorted()
                        .toList();
    }

    /** Returns a description and remedy for each known local corruption, by partition name. */
    public SortedMap<String, String> corruptPartitions() {
        SortedMap<String, String> found = new TreeMap<>();
        for (HostedPartition hosted : hostedPartitions.faulty()) {
            hosted.log()
                    .corruption()
                    .first()
                    .ifPresent(logCorruption -> found.put(
                            hosted.topicPartition().toString(),
                            logCorruption.describe() + ". " + logCorruption.recoveryAdvice()));
        }
        return found;
    }

    /** Describes each follower that keeps committed records which its leader lacks, by partition name. */
    public SortedMap<String, String> leaderConflicts() {
        SortedMap<String, String> found = new TreeMap<>();
        for (HostedPartition hosted : hostedPartitions.faulty()) {
            hosted.leaderConflict()
                    .ifPresent(conflict -> found.put(hosted.topicPartition().toString(), conflict));
        }
        return found;
    }

    /** Returns the local replicas of a topic, by partition. */
    public List<Replica> of(TopicRegistration topic) {
        List<Replica> found = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            hostedPartitions
                    .find(topic.id(), partition)
                    .map(LocalReplicas::describe)
                    .ifPresent(found::add);
        }
        return found;
    }

    private static Replica describe(HostedPartition hosted) {
        PartitionSnapshot snapshot = hosted.snapshot();
        return new Replica(
                hosted.topicPartition().partition(),
                snapshot.clientError().isEmpty(),
                hosted.firstOffset(),
                hosted.log().logEnd().offset(),
                snapshot.highWatermark().offset(),
                snapshot.lastStable().offset(),
                hosted.log().sizeBytes(),
                hosted.log().directory(),
                hosted.traffic().counts());
    }

    /** Returns the record counts of the replicas that lead. */
    public LeaderRecords leaderRecords() {
        return new LeaderRecords(hostedPartitions, coldReads);
    }

    /** Returns the segments of a local replica, oldest first. */
    public Future<Outcome<List<SegmentDescription>>> segments(TopicRegistration topic, int partition) {
        Optional<HostedPartition> hosted = hostedPartitions.find(topic.id(), partition);
        if (hosted.isEmpty()) {
            return Future.succeededFuture(Outcome.refused(
                    OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    topic.name() + "-" + partition + " has no replica on this broker."));
        }
        return coldReads.run(() -> {
            try {
                return Outcome.done(hosted.get().log().lookup().segments());
            } catch (IOException unreadable) {
                return Outcome.refused(
                        OperationError.Reason.STORAGE_ERROR,
                        topic.name() + "-" + partition + ": failed to list segments in "
                                + hosted.get().log().directory() + ": " + unreadable.getMessage());
            }
        });
    }
}

package io.millrace.metadata.controller.startup;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.controller.replica.ReplicaRestart;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Computes the metadata changes for the startup of a standalone broker. Pure; runs once per start. */
public final class StandaloneStartup {
    private static final ReplicaPolicy SINGLE_REPLICA = new ReplicaPolicy(1, false);

    private StandaloneStartup() {}

    /**
     * Sets the cluster ID, registers the broker, and adopts logs that are unknown to the metadata.
     *
     * <p>After an unclean shutdown, records that consumers have read may be gone (a power failure with flush.before.ack
     * disabled), and new records would reuse their offsets. Each partition therefore starts a new leader epoch, which
     * lets consumers detect the truncation.
     *
     * <p>If the metadata was lost or restored from a backup, the logs may contain higher leader epochs and producer IDs
     * than it does. Both then continue above the values in the logs.
     *
     * @param clusterId from the log directories; rejected if the metadata belongs to another cluster
     * @param stoppedCleanly whether every log is as long as it was at the last shutdown
     * @param found all logs in the log directories
     * @param losses a partition whose log is missing goes offline, as a single replica in a cluster does
     * @return the changes, with the names of the adopted topics as the reply
     */
    public static Outcome<Decision<List<String>>> decide(
            ClusterState state,
            String clusterId,
            boolean stoppedCleanly,
            BrokerRegistration node,
            List<FoundLog> found,
            ReplicaLoss.Lookup losses,
            RandomGenerator random) {
        Optional<String> rejection = rejection(state.image(), clusterId, node.nodeId());
        if (rejection.isPresent()) {
            return Outcome.refused(Reason.INVALID_REQUEST, rejection.get());
        }
        List<MetadataChange> changes = new ArrayList<>();
        if (state.image().clusterId().isEmpty()) {
            changes.add(new ClusterIdSet(clusterId));
        }
        if (!node.equals(state.image().brokers().get(node.nodeId()))) {
            changes.add(new BrokerRegistered(node));
        }
        changes.addAll(restartPartitions(state.image(), node.nodeId(), stoppedCleanly, losses));
        changes.addAll(raiseEpochsToLogs(state.apply(changes).image(), found));
        long seen = found.stream().mapToLong(FoundLog::highestProducerId).max().orElse(-1);
        if (seen >= state.nextProducerId()) {
            changes.add(new ProducerIdsAllocated(seen + 1));
        }
        Decision<List<String>> adoption = LogAdoption.decide(state, found, node.nodeId(), () -> TopicId.random(random));
        changes.addAll(adoption.changes());
        return Outcome.done(new Decision<>(changes, adoption.reply()));
    }

    /** Returns why the metadata does not belong to the log directories of this cluster and broker; empty if it does. */
    public static Optional<String> rejection(ClusterImage image, String clusterId, int nodeId) {
        if (!image.clusterId().isEmpty() && !image.clusterId().equals(clusterId)) {
            return Optional.of(
                    ("The log directories belong to cluster %s, but the metadata log belongs to cluster %s. Do not"
                                    + " mix data from different clusters.")
                            .formatted(clusterId, image.clusterId()));
        }
        return image.brokers().isEmpty() || image.brokers().containsKey(nodeId)
                ? Optional.empty()
                : Optional.of(
                        "The metadata log belongs to broker %s, but this broker has node.id=%s. Correct node.id or log.dirs."
                                .formatted(Collections.min(image.brokers().keySet()), nodeId));
    }

    private static List<PartitionChanged> restartPartitions(
            ClusterImage image, int nodeId, boolean stoppedCleanly, ReplicaLoss.Lookup losses) {
        BrokerRegistration before = image.brokers().get(nodeId);
        boolean restored = before != null && before.incarnation().equals(BrokerRegistration.RESTORED);
        List<PartitionChanged> changes = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                boolean isLocal = partition.replicas().equals(List.of(nodeId));
                ReplicaLoss loss = isLocal ? losses.of(topic, partition.partition()) : ReplicaLoss.NONE;
                if (isLocal && (loss != ReplicaLoss.NONE || !partition.hasLeader())) {
                    restart(partition, nodeId, loss, restored || ReplicaRestart.restartsEmpty(partition, losses))
                            .ifPresent(changed -> changes.add(new PartitionChanged(topic.id(), changed)));
                } else if (!stoppedCleanly && partition.leader() == nodeId) {
                    changes.add(new PartitionChanged(topic.id(), partition.withLeader(nodeId, partition.isr())));
                }
            }
        }
        return changes;
    }

    /** Applies the rules of a cluster. There is no other replica to wait for, so the election follows at once unless the log is lost. */
    private static Optional<PartitionRegistration> restart(
            PartitionRegistration partition, int nodeId, ReplicaLoss loss, boolean restored) {
        Optional<PartitionRegistration> registered =
                ReplicaRestart.apply(partition, SINGLE_REPLICA, nodeId, loss, restored);
        return registered.orElse(partition).awaitsLogOf(nodeId)
                ? registered
                : Optional.of(partition.withLeader(nodeId, List.of(nodeId)));
    }

    private static List<PartitionChanged> raiseEpochsToLogs(ClusterImage image, List<FoundLog> found) {
        List<PartitionChanged> terms = new ArrayList<>();
        for (FoundLog log : found) {
            image.topic(log.topicId())
                    .flatMap(topic -> topic.partition(log.partition()))
                    .filter(partition -> partition.leaderEpoch() < log.latestLeaderEpoch())
                    .ifPresent(partition -> terms.add(
                            new PartitionChanged(log.topicId(), partition.withEpochAfter(log.latestLeaderEpoch()))));
        }
        return terms;
    }
}

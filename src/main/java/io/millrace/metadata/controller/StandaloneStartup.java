package io.millrace.metadata.controller;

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
import io.millrace.metadata.controller.LogAdoption.FoundLog;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Computes the metadata changes for the startup of a standalone broker. Pure; runs once per start. */
public final class StandaloneStartup {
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
     * @return the changes, with the names of the adopted topics as the reply
     */
    public static Outcome<Decision<List<String>>> decide(
            ClusterState state,
            String clusterId,
            boolean stoppedCleanly,
            BrokerRegistration node,
            List<FoundLog> found,
            RandomGenerator random) {
        String known = state.image().clusterId();
        if (!known.isEmpty() && !known.equals(clusterId)) {
            return Outcome.refused(
                    Reason.INVALID_REQUEST,
                    ("The log directories belong to cluster %s, but the metadata log belongs to cluster %s. Do not"
                                    + " mix data from different clusters.")
                            .formatted(clusterId, known));
        }
        List<MetadataChange> changes = new ArrayList<>();
        if (known.isEmpty()) {
            changes.add(new ClusterIdSet(clusterId));
        }
        if (!node.equals(state.image().brokers().get(node.nodeId()))) {
            changes.add(new BrokerRegistered(node));
        }
        if (!stoppedCleanly) {
            changes.addAll(bumpLeaderEpochs(state.image(), node.nodeId()));
        }
        changes.addAll(raiseEpochsToLogs(state.apply(changes).image(), found));
        long seen = found.stream().mapToLong(FoundLog::highestProducerId).max().orElse(-1);
        if (seen >= state.nextProducerId()) {
            changes.add(new ProducerIdsAllocated(seen + 1));
        }
        Decision<List<String>> adoption = LogAdoption.decide(state, found, node.nodeId(), () -> TopicId.random(random));
        changes.addAll(adoption.changes());
        return Outcome.done(new Decision<>(changes, adoption.reply()));
    }

    private static List<PartitionChanged> bumpLeaderEpochs(ClusterImage image, int nodeId) {
        List<PartitionChanged> terms = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.leader() == nodeId) {
                    terms.add(new PartitionChanged(topic.id(), partition.withLeader(nodeId, partition.isr())));
                }
            }
        }
        return terms;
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

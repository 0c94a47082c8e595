package io.millrace.cluster.controller;

import io.millrace.cluster.BrokerRegistration;
import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterState;
import io.millrace.cluster.MetadataChange;
import io.millrace.cluster.MetadataChange.BrokerRegistered;
import io.millrace.cluster.MetadataChange.ClusterNamed;
import io.millrace.cluster.MetadataChange.PartitionChanged;
import io.millrace.cluster.MetadataChange.ProducerIdsClaimed;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.TopicRegistration;
import io.millrace.cluster.controller.LogAdoption.FoundLog;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal.Reason;
import io.millrace.common.TopicId;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Decides what the metadata has to learn when a standalone node starts: pure, once for each start. */
public final class NodeStart {
    private NodeStart() {}

    /**
     * Names the cluster, registers the node, adopts logs that the metadata does not know.
     *
     * <p>After a stop that was not clean, records that readers have seen may be gone (a power cut with flush.before.ack off): new
     * ones would take their offsets. So each partition begins a new term, by which readers find out where the old one ended.
     *
     * <p>Logs may know of later terms and producers than the metadata, when that was restored from a copy or is lost: terms and producer
     * ids go on above them.
     *
     * @param clusterId from the log directories; refused when the metadata is of another cluster
     * @param stoppedCleanly whether every log is as long as it was at the last stop
     * @param found every log in the log directories
     * @return the changes, with the names of adopted topics as the reply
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
            changes.add(new ClusterNamed(clusterId));
        }
        if (!node.equals(state.image().brokers().get(node.nodeId()))) {
            changes.add(new BrokerRegistered(node));
        }
        if (!stoppedCleanly) {
            changes.addAll(newTerms(state.image(), node.nodeId()));
        }
        changes.addAll(laterTerms(state.apply(changes).image(), found));
        long seen = found.stream().mapToLong(FoundLog::highestProducerId).max().orElse(-1);
        if (seen >= state.nextProducerId()) {
            changes.add(new ProducerIdsClaimed(seen + 1));
        }
        Decision<List<String>> adoption = LogAdoption.decide(state, found, node.nodeId(), () -> TopicId.random(random));
        changes.addAll(adoption.changes());
        return Outcome.done(new Decision<>(changes, adoption.reply()));
    }

    private static List<PartitionChanged> newTerms(ClusterImage image, int nodeId) {
        List<PartitionChanged> terms = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.leader() == nodeId) {
                    terms.add(new PartitionChanged(topic.id(), partition.ledBy(nodeId, partition.isr())));
                }
            }
        }
        return terms;
    }

    private static List<PartitionChanged> laterTerms(ClusterImage image, List<FoundLog> found) {
        List<PartitionChanged> terms = new ArrayList<>();
        for (FoundLog log : found) {
            image.topic(log.topicId())
                    .flatMap(topic -> topic.partition(log.partition()))
                    .filter(partition -> partition.leaderEpoch() < log.latestLeaderEpoch())
                    .ifPresent(partition -> terms.add(
                            new PartitionChanged(log.topicId(), partition.behindEpoch(log.latestLeaderEpoch()))));
        }
        return terms;
    }
}

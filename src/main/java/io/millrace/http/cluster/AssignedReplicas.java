package io.millrace.http.cluster;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.common.TopicId;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The replicas that the metadata assigns to each broker, for some topics. A report from before a leader change or a
 * reassignment would make a sum count a partition twice or not at all, so it is checked against them. Immutable.
 */
public final class AssignedReplicas {
    private final Map<TopicId, TopicRegistration> topics = new HashMap<>();
    private final Map<Integer, Integer> countByBroker = new HashMap<>();

    public AssignedReplicas(Collection<TopicRegistration> chosen) {
        chosen.forEach(topic -> topics.put(topic.id(), topic));
        for (TopicRegistration topic : topics.values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                partition.replicas().forEach(nodeId -> countByBroker.merge(nodeId, 1, Integer::sum));
            }
        }
    }

    /** Returns the brokers that have a replica, in ascending order. */
    public List<Integer> brokers() {
        return countByBroker.keySet().stream().sorted().toList();
    }

    /** Returns a broker's report of these replicas; empty unless it has all of them in their current leader epochs. */
    public Optional<BrokerReport> reportOf(IsrMap map, int nodeId) {
        int assigned = countByBroker.getOrDefault(nodeId, 0);
        return (assigned == 0 ? map.summary(nodeId) : map.report(nodeId, topics::containsKey))
                .map(report -> new BrokerReport(
                        nodeId,
                        report.ageMs(),
                        report.status(),
                        report.replicas().stream()
                                .filter(replica -> isCurrent(replica, nodeId))
                                .toList()))
                .filter(report -> report.replicas().size() == assigned);
    }

    /** Returns the topic of a replica from {@link #reportOf}. */
    public TopicRegistration topicOf(ReplicaReport replica) {
        return Optional.ofNullable(topics.get(replica.id().topicId())).orElseThrow();
    }

    private boolean isCurrent(ReplicaReport replica, int nodeId) {
        List<PartitionRegistration> partitions = topicOf(replica).partitions();
        if (replica.id().partition() >= partitions.size()) {
            return false;
        }
        PartitionRegistration partition = partitions.get(replica.id().partition());
        return partition.replicas().contains(nodeId) && partition.leaderEpoch() == replica.leaderEpoch();
    }
}

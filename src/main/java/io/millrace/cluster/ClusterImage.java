package io.millrace.cluster;

import io.millrace.common.PersistentMap;
import io.millrace.common.TopicId;
import io.millrace.security.access.Access;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything this node knows of the cluster at one moment. Immutable: a change makes a new image, and readers of the old
 * one are not disturbed.
 *
 * @param version raised with every change
 * @param dynamicConfigs of nodes and groups; those of topics are in their registrations
 * @param security who may log in
 * @param mirrors what comes from other clusters
 * @param tiers what is in the object store, also of topics that were deleted until their objects are
 */
public record ClusterImage(
        String clusterId,
        long version,
        int controllerId,
        Map<Integer, BrokerRegistration> brokers,
        Map<String, TopicRegistration> topicsByName,
        Map<TopicId, TopicRegistration> topicsById,
        DynamicConfigs dynamicConfigs,
        SecurityImage security,
        MirrorImage mirrors,
        Map<TierKey, TierMark> tiers) {
    /** Key of the cluster-wide dynamic default in {@link DynamicConfigs#brokers}. */
    public static final int CLUSTER_DEFAULT = -1;

    /** A cluster without mirrors. */
    public ClusterImage(
            String clusterId,
            long version,
            int controllerId,
            Map<Integer, BrokerRegistration> brokers,
            Map<String, TopicRegistration> topicsByName,
            Map<TopicId, TopicRegistration> topicsById,
            DynamicConfigs dynamicConfigs,
            SecurityImage security) {
        this(
                clusterId,
                version,
                controllerId,
                brokers,
                topicsByName,
                topicsById,
                dynamicConfigs,
                security,
                MirrorImage.NONE,
                PersistentMap.empty());
    }

    /** A cluster without users. */
    public ClusterImage(
            String clusterId,
            long version,
            int controllerId,
            Map<Integer, BrokerRegistration> brokers,
            Map<String, TopicRegistration> topicsByName,
            Map<TopicId, TopicRegistration> topicsById,
            DynamicConfigs dynamicConfigs) {
        this(clusterId, version, controllerId, brokers, topicsByName, topicsById, dynamicConfigs, SecurityImage.NONE);
    }

    /** The same without the topics that a caller may not see. */
    public ClusterImage seenBy(Access access) {
        return access == Access.EVERYTHING
                ? this
                : new ClusterImage(
                        clusterId,
                        version,
                        controllerId,
                        brokers,
                        new SeenTopics<>(topicsByName, access),
                        new SeenTopics<>(topicsById, access),
                        dynamicConfigs,
                        security,
                        MirrorImage.NONE,
                        tiers);
    }

    /** Nodes that clients can be sent to, in any order: those that were not lost and have not yet to become ready. */
    public List<BrokerRegistration> reachableBrokers() {
        return brokers.values().stream().filter(BrokerRegistration::reachable).toList();
    }

    /**
     * The nodes that one of them names to clients. One that is not active itself names all, for they may be starting as it is: librdkafka
     * forgets every node that an answer leaves out, and after one without any it has nobody to ask ever again.
     */
    public List<BrokerRegistration> brokersNamedBy(int nodeId) {
        BrokerRegistration own = brokers.get(nodeId);
        return own == null || own.reachable() ? reachableBrokers() : List.copyOf(brokers.values());
    }

    /** Replicas of a partition that are on nodes that cannot be reached. */
    public List<Integer> offlineReplicas(PartitionRegistration partition) {
        return partition.replicas().stream()
                .filter(node -> {
                    BrokerRegistration broker = brokers.get(node);
                    return broker == null || !broker.reachable();
                })
                .toList();
    }

    /** What of a partition is in the object store. */
    public Optional<TierMark> tier(TopicId topicId, int partition) {
        return Optional.ofNullable(tiers.get(new TierKey(topicId, partition)));
    }

    public Optional<TopicRegistration> topic(String name) {
        return Optional.ofNullable(topicsByName.get(name));
    }

    public Optional<TopicRegistration> topic(TopicId id) {
        return Optional.ofNullable(topicsById.get(id));
    }
}

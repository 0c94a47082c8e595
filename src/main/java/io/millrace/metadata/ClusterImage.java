package io.millrace.metadata;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.move.MoveImage;
import io.millrace.security.access.Access;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the cluster metadata as this broker sees it. A change produces a new image, so readers of
 * the old one are unaffected.
 *
 * @param version incremented on every change
 * @param dynamicConfigs broker and group configs; topic configs are in the topic registrations
 * @param security credentials, ACLs, quotas and delegation tokens
 * @param mirrors the links to other clusters and their mirror topics
 * @param tiers what each partition has in remote storage; includes deleted topics until their objects are deleted
 * @param moves the balancer's moves in flight, and its history
 * @param views the views, which are not in {@code topicsByName} and {@code topicsById}
 * @param deletions the deleted topics
 * @param featureLevel see {@link ClusterState#featureLevel}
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
        Map<PartitionId, RemoteLogRange> tiers,
        MoveImage moves,
        ViewImage views,
        DeletionImage deletions,
        int featureLevel) {
    /** Key of the cluster-wide dynamic default in {@link DynamicConfigs#brokers}. */
    public static final int CLUSTER_DEFAULT = -1;

    /**
     * The broker ID under whose configs the metadata log stores revoked sessions. It is never a key in {@link DynamicConfigs#brokers}.
     */
    public static final int REVOKED_SESSIONS = -2;

    /** Key in {@link DynamicConfigs#brokers} of the values that replace built-in defaults. Users cannot alter them. */
    public static final int RECORDED_DEFAULTS = -3;

    /** Key in {@link DynamicConfigs#brokers} of the {@code RegisteredDirectories}. Users cannot alter them. */
    public static final int LOG_DIRECTORIES = -4;

    /** Key in {@link DynamicConfigs#brokers} of the retention defaults that each broker last started with. Users cannot alter them. */
    public static final int STATIC_RETENTION = -6;

    /** Creates an image without mirrors. */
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
                PersistentMap.empty(),
                MoveImage.NONE,
                ViewImage.NONE,
                DeletionImage.NONE,
                0);
    }

    /** Creates an image without users. */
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

    /** Returns the broker to which admin clients send changes. Any broker accepts them, but clients must know it. */
    public int advertisedControllerId() {
        BrokerRegistration controller = brokers.get(controllerId);
        if (controller == null || !controller.controllerOnly()) {
            return controllerId;
        }
        return brokers.values().stream()
                .filter(broker -> broker.active() && !broker.controllerOnly())
                .mapToInt(BrokerRegistration::nodeId)
                .min()
                .orElse(controllerId);
    }

    /** Returns the ID by which clients know a topic. It differs from its storage ID after a restore under another name. */
    public TopicId publicId(TopicId storageId) {
        return deletions.states().swap(storageId);
    }

    /** The inverse of {@link #publicId}. Every topic ID from a client must be converted, because all other code uses storage IDs. */
    public TopicId storageId(TopicId publicId) {
        return deletions.states().swap(publicId);
    }

    /** Returns this image without the topics that the caller is not authorized to see. */
    public ClusterImage visibleTo(Access access) {
        return Access.ALLOW_ALL.equals(access)
                ? this
                : new ClusterImage(
                        clusterId,
                        version,
                        controllerId,
                        brokers,
                        new AuthorizedTopics<>(topicsByName, TopicRegistration::name, access),
                        new AuthorizedTopics<>(topicsById, TopicRegistration::name, access),
                        dynamicConfigs,
                        security,
                        MirrorImage.NONE,
                        tiers,
                        MoveImage.NONE,
                        views.visibleTo(access),
                        deletions.onlyIds(),
                        featureLevel);
    }

    /**
     * Returns the brokers that clients can be directed to, in no particular order: those that are neither down nor
     * still starting.
     */
    public List<BrokerRegistration> reachableBrokers() {
        return brokers.values().stream().filter(BrokerRegistration::reachable).toList();
    }

    /**
     * Returns the brokers that the given broker lists in its responses. A broker that is not active itself lists all
     * brokers, since they may be starting too. librdkafka forgets every broker that a response omits, and never
     * recovers from an empty list.
     */
    public List<BrokerRegistration> brokersAdvertisedBy(int nodeId) {
        BrokerRegistration own = brokers.get(nodeId);
        return own == null || own.reachable() ? reachableBrokers() : List.copyOf(brokers.values());
    }

    /** Returns the broker that is demoted, if there is one. */
    public Optional<BrokerRegistration> demotedBroker() {
        return brokers.values().stream()
                .filter(broker -> broker.demotion().isPresent())
                .findAny();
    }

    /** Returns whether a broker is demoted. Cheap enough for every replica fetch. */
    public boolean isDemoted(int nodeId) {
        BrokerRegistration broker = brokers.get(nodeId);
        return broker != null && broker.demotion().isPresent();
    }

    /** See {@link BrokerRegistration#demotedAsLeader}. */
    public boolean isDemotedAsLeader(int nodeId) {
        BrokerRegistration broker = brokers.get(nodeId);
        return broker != null && broker.demotedAsLeader();
    }

    /** Returns the partition's replicas that are on unreachable brokers. */
    public List<Integer> offlineReplicas(PartitionRegistration partition) {
        return partition.replicas().stream()
                .filter(node -> {
                    BrokerRegistration broker = brokers.get(node);
                    return broker == null || !broker.reachable();
                })
                .toList();
    }

    /** Returns what the partition has in remote storage. */
    public Optional<RemoteLogRange> remoteLogRange(TopicId topicId, int partition) {
        return Optional.ofNullable(tiers.get(new PartitionId(topicId, partition)));
    }

    /** Returns the topic or view with this name. See {@link TopicRegistration#isView}. */
    public Optional<TopicRegistration> topic(String name) {
        TopicRegistration topic = topicsByName.get(name);
        return topic != null ? Optional.of(topic) : asTopic(views.byName().get(name));
    }

    /** Returns the topic or view with this ID. */
    public Optional<TopicRegistration> topic(TopicId id) {
        TopicRegistration topic = topicsById.get(id);
        return topic != null ? Optional.of(topic) : asTopic(views.byId().get(id));
    }

    private Optional<TopicRegistration> asTopic(@Nullable ViewRegistration view) {
        return view == null ? Optional.empty() : Optional.of(views.asTopic(view));
    }

    /** Returns everything that clients see as a topic, in no particular order. */
    public Stream<TopicRegistration> topicsAndViews() {
        return Stream.concat(
                topicsByName.values().stream(), views.byName().values().stream().map(views::asTopic));
    }

    /** Returns the ID under which a topic's logs are stored: its own, or for a view that of the topic it reads. */
    public TopicId logIdOf(TopicRegistration topic) {
        ViewRegistration view = views.byId().get(topic.id());
        return view == null ? topic.id() : view.topicId();
    }

    /** Returns the IDs of the registered brokers that vote in the metadata quorum. */
    public Set<Integer> voters() {
        return brokers.values().stream()
                .filter(BrokerRegistration::voter)
                .map(BrokerRegistration::nodeId)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the leader of a partition, or why it has none. */
    public Outcome<Integer> leaderOf(TopicId topicId, int partition) {
        return leaderOf(topic(topicId), topicId, partition);
    }

    public Outcome<Integer> leaderOf(TopicPartition partition) {
        return leaderOf(topic(partition.topic()), partition.topic(), partition.partition());
    }

    private static Outcome<Integer> leaderOf(Optional<TopicRegistration> topic, Object nameOrId, int partition) {
        return topic.isPresent()
                ? topic.get().leaderOf(partition)
                : Outcome.refused(
                        Reason.UNKNOWN_TOPIC_OR_PARTITION,
                        "Partition " + nameOrId + "-" + partition + " does not exist.");
    }

    /** Returns the node IDs of the {@link #reachableBrokers}, in ascending order. */
    public List<Integer> reachableNodeIds() {
        return reachableBrokers().stream()
                .map(BrokerRegistration::nodeId)
                .sorted()
                .toList();
    }
}

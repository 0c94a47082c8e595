package io.millrace.service.metadata;

import io.millrace.cluster.BrokerRegistration;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.InternalTopics;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.config.GroupConfig.InternalTopic;
import io.millrace.coordinator.runtime.ShardHash;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the node that coordinates a group or a transactional id: the leader of the partition of the internal topic that holds
 * it. Who is about to use one has that topic created; who only looks does not. Thread-safe because it has no mutable state.
 */
public final class CoordinatorLookup {
    private final ClusterView cluster;
    private final InternalTopicService topics;
    private final InternalTopic offsetsTopic;
    private final InternalTopic transactionTopic;
    private final Supplier<Optional<Refusal>> separation;

    /** With {@code separation}, why this node may not know who leads, being cut off from the majority. */
    public CoordinatorLookup(
            ClusterView cluster,
            InternalTopicService topics,
            InternalTopic offsetsTopic,
            InternalTopic transactionTopic,
            Supplier<Optional<Refusal>> separation) {
        this.separation = separation;
        this.cluster = cluster;
        this.topics = topics;
        this.offsetsTopic = offsetsTopic;
        this.transactionTopic = transactionTopic;
    }

    /** The node that coordinates a group; refused with COORDINATOR_NOT_AVAILABLE where there is none now. */
    public Future<Outcome<BrokerRegistration>> ofGroup(String groupId) {
        return find(InternalTopics.CONSUMER_OFFSETS, offsetsTopic, groupId);
    }

    /**
     * The node that coordinates a transactional id; refused with COORDINATOR_NOT_AVAILABLE where there is none now, and with SEPARATED
     * where it may have a successor of which this node cannot hear.
     */
    public Future<Outcome<BrokerRegistration>> ofTransaction(String transactionalId) {
        Optional<Refusal> doubt = separation.get().filter(separated -> canChangeHands(transactionalId));
        return doubt.isPresent()
                ? Future.succeededFuture(new Outcome.Refused<>(doubt.get()))
                : find(InternalTopics.TRANSACTION_STATE, transactionTopic, transactionalId);
    }

    private boolean canChangeHands(String transactionalId) {
        return cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .filter(topic -> shardOf(topic, transactionalId).isr().size() > 1)
                .isPresent();
    }

    private static PartitionRegistration shardOf(TopicRegistration topic, String key) {
        return topic.partitions()
                .get(ShardHash.partitionOf(key, topic.partitions().size()));
    }

    /** As {@link #ofGroup}, but creates nothing: before the first group of all there is none to be found. */
    public Outcome<BrokerRegistration> ofKnownGroup(String groupId) {
        return cluster.image()
                .topic(InternalTopics.CONSUMER_OFFSETS)
                .map(topic -> leader(topic, groupId))
                .orElseGet(() -> Outcome.refused(Reason.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found."));
    }

    /** As {@link #ofTransaction}, but creates nothing: before the first transaction of all there is none to be found. */
    public Outcome<BrokerRegistration> ofKnownTransaction(String transactionalId) {
        return cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .map(topic -> leader(topic, transactionalId))
                .orElseGet(() -> Outcome.refused(
                        Reason.TRANSACTIONAL_ID_NOT_FOUND,
                        "Transactional ID '" + transactionalId + "' does not exist."));
    }

    private Future<Outcome<BrokerRegistration>> find(String name, InternalTopic wanted, String key) {
        return topics.ensure(name, wanted)
                .map(outcome -> outcome instanceof Outcome.Done<TopicRegistration> done
                        ? leader(done.value(), key)
                        : Outcome.refused(
                                Reason.COORDINATOR_NOT_AVAILABLE,
                                name + " could not be created: "
                                        + ((Outcome.Refused<TopicRegistration>) outcome)
                                                .refusal()
                                                .message()));
    }

    private Outcome<BrokerRegistration> leader(TopicRegistration topic, String key) {
        PartitionRegistration shard = shardOf(topic, key);
        return Optional.ofNullable(cluster.image().brokers().get(shard.leader()))
                .<Outcome<BrokerRegistration>>map(Outcome::done)
                .orElseGet(() -> Outcome.refused(
                        Reason.COORDINATOR_NOT_AVAILABLE,
                        topic.name() + "-" + shard.partition() + ", which stores '" + key
                                + "', has no leader. Retry shortly."));
    }
}

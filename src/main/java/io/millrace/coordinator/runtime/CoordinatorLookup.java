package io.millrace.coordinator.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.InternalTopicService;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the coordinator of a group or transactional ID: the leader of the internal topic partition that stores it.
 * Lookups for use create that topic; read-only lookups do not. Thread-safe because it has no mutable state.
 */
public final class CoordinatorLookup {
    private final ClusterView cluster;
    private final InternalTopicService topics;
    private final Supplier<Optional<OperationError>> quorumLossError;
    private final Supplier<Optional<OperationError>> minorityError;

    /**
     * Creates the lookup. {@code quorumLossError} supplies an error while this broker is isolated from the quorum and may
     * not know the leaders. {@code minorityError} does so only if a majority may be running elsewhere.
     */
    public CoordinatorLookup(
            ClusterView cluster,
            InternalTopicService topics,
            Supplier<Optional<OperationError>> quorumLossError,
            Supplier<Optional<OperationError>> minorityError) {
        this.minorityError = minorityError;
        this.quorumLossError = quorumLossError;
        this.cluster = cluster;
        this.topics = topics;
    }

    /**
     * Returns a group's coordinator. Fails with COORDINATOR_NOT_AVAILABLE if there is currently none, and with SEPARATED
     * if a majority may have replaced it. The last running broker still responds, because its consumers can keep fetching.
     */
    public Future<Outcome<BrokerRegistration>> ofGroup(String groupId) {
        return find(InternalTopics.CONSUMER_OFFSETS, groupId, minorityError.get());
    }

    /**
     * Returns a transactional ID's coordinator. Fails with COORDINATOR_NOT_AVAILABLE if there is currently none, and
     * with SEPARATED if it may have changed while this broker is isolated.
     */
    public Future<Outcome<BrokerRegistration>> ofTransaction(String transactionalId) {
        return find(InternalTopics.TRANSACTION_STATE, transactionalId, quorumLossError.get());
    }

    private boolean canFailOver(String name, String key) {
        return cluster.image()
                .topic(name)
                .filter(topic -> shardOf(topic, key).isr().size() > 1)
                .isPresent();
    }

    private static PartitionRegistration shardOf(TopicRegistration topic, String key) {
        return topic.partitions()
                .get(ShardHash.partitionOf(key, topic.partitions().size()));
    }

    /**
     * Like {@link #ofGroup}, but does not create the topic, so there is no coordinator before the cluster's first
     * group.
     */
    public Outcome<BrokerRegistration> ofKnownGroup(String groupId) {
        return cluster.image()
                .topic(InternalTopics.CONSUMER_OFFSETS)
                .map(topic -> leader(topic, groupId))
                .orElseGet(() -> Outcome.refused(Reason.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found."));
    }

    /**
     * Like {@link #ofTransaction}, but does not create the topic, so there is no coordinator before the cluster's first
     * transaction.
     */
    public Outcome<BrokerRegistration> ofKnownTransaction(String transactionalId) {
        return cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .map(topic -> leader(topic, transactionalId))
                .orElseGet(() -> Outcome.refused(
                        Reason.TRANSACTIONAL_ID_NOT_FOUND,
                        "Transactional ID '" + transactionalId + "' does not exist."));
    }

    private Future<Outcome<BrokerRegistration>> find(String name, String key, Optional<OperationError> isolation) {
        if (isolation.isPresent() && canFailOver(name, key)) {
            return Future.succeededFuture(new Outcome.Refused<>(isolation.get()));
        }
        return topics.ensure(name)
                .map(outcome -> outcome instanceof Outcome.Done<TopicRegistration> done
                        ? leader(done.value(), key)
                        : Outcome.refused(
                                Reason.COORDINATOR_NOT_AVAILABLE,
                                name + " could not be created: "
                                        + outcome.error().message()));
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

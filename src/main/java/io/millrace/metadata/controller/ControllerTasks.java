package io.millrace.metadata.controller;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.placement.DrainPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The controller's reconciliation loop: fences and unfences brokers, elects leaders, completes reassignments and drains
 * brokers that are being decommissioned. Each run derives the required changes from the full state, so a lost event or
 * a controller failure midway does no harm. Immutable.
 */
public final class ControllerTasks {
    /** The maximum number of partitions being moved off draining brokers at a time. */
    static final int MAX_DRAINING_PARTITIONS = 100;

    /** The broker config with which an operator requests draining. */
    static final String DRAINING_KEY = "node.draining";

    /**
     * Returns the changes that the state requires; empty if there are none.
     *
     * @param members the incarnations of the live brokers
     */
    public List<MetadataChange> decide(ClusterState state, Map<Integer, UUID> members) {
        Map<Integer, BrokerRegistration> brokers = new HashMap<>(state.image().brokers());
        List<MetadataChange> changes = new ArrayList<>();
        for (BrokerRegistration broker : state.image().brokers().values()) {
            boolean here = broker.incarnation().equals(members.get(broker.nodeId()));
            BrokerRegistration changed = broker.withState(nextState(broker.state(), here))
                    .draining(shouldDrain(state.image(), broker.nodeId()));
            if (!changed.equals(broker)) {
                brokers.put(changed.nodeId(), changed);
                changes.add(new BrokerRegistered(changed));
            }
        }
        Elections elections = new Elections(brokers);
        for (TopicRegistration topic : state.image().topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                elections
                        .reconcile(partition)
                        .or(() -> elections.completeReassignment(partition))
                        .ifPresent(changed -> changes.add(new PartitionChanged(topic.id(), changed)));
            }
        }
        changes.addAll(drainChanges(state.image(), changes));
        changes.addAll(clearAbandonedDeletions(state));
        return changes;
    }

    /**
     * An absent broker is fenced, whatever its previous state. One that returns with the same incarnation becomes
     * active again.
     */
    private static State nextState(State state, boolean here) {
        return switch (state) {
            case STARTING -> state;
            case FENCED -> here ? State.ACTIVE : state;
            case ACTIVE, STOPPING -> here ? state : State.FENCED;
        };
    }

    private static boolean shouldDrain(ClusterImage image, int nodeId) {
        String wish =
                image.dynamicConfigs().brokers().getOrDefault(nodeId, Map.of()).get(DRAINING_KEY);
        return Boolean.parseBoolean(wish);
    }

    /**
     * Reassigns partitions of draining brokers in batches. Partitions that already have a change in this run wait for
     * the next.
     */
    private List<MetadataChange> drainChanges(ClusterImage image, List<MetadataChange> settled) {
        boolean any = image.brokers().values().stream().anyMatch(BrokerRegistration::draining);
        return any && settled.isEmpty() ? new DrainPlan(image).next(MAX_DRAINING_PARTITIONS) : List.of();
    }

    /** Stops tracking deleted topics for brokers that have left the cluster. */
    private static List<MetadataChange> clearAbandonedDeletions(ClusterState state) {
        List<MetadataChange> cleared = new ArrayList<>();
        state.deletedTopics()
                .forEach((id, holders) -> holders.stream()
                        .filter(holder -> !state.image().brokers().containsKey(holder))
                        .forEach(holder -> cleared.add(new DeletedTopicCleared(id, holder))));
        return cleared;
    }

    /**
     * Moves leadership back to the preferred replicas on brokers whose leader imbalance is too high.
     *
     * @param imbalancePercent the percentage of a broker's preferred partitions that other brokers may lead
     */
    public List<MetadataChange> rebalance(ClusterImage image, int imbalancePercent) {
        Map<Integer, Integer> preferred = new HashMap<>();
        Map<Integer, List<PartitionChanged>> elsewhere = new HashMap<>();
        Elections elections = new Elections(image.brokers());
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                int node = partition.targetReplicas().get(0);
                preferred.merge(node, 1, Integer::sum);
                if (partition.leader() != node) {
                    List<PartitionChanged> wrong = elsewhere.computeIfAbsent(node, first -> new ArrayList<>());
                    elections
                            .electPreferred(partition)
                            .ifPresent(changed -> wrong.add(new PartitionChanged(topic.id(), changed)));
                }
            }
        }
        List<MetadataChange> changes = new ArrayList<>();
        elsewhere.forEach((node, wrong) -> {
            if (wrong.size() * 100L > (long) imbalancePercent * preferred.getOrDefault(node, 0)) {
                changes.addAll(wrong);
            }
        });
        return changes;
    }
}

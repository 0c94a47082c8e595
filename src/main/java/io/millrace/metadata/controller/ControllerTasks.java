package io.millrace.metadata.controller;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.controller.placement.DrainPlan;
import io.millrace.metadata.controller.replica.ReplicaPolicies;
import io.millrace.metadata.delta.MetadataDelta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The controller's reconciliation loop: fences and unfences brokers, elects leaders, completes reassignments and drains
 * brokers that are being decommissioned. Each run derives the required changes from the state it is given, so a lost event
 * or a controller failure midway does no harm. Its cost follows what has changed since the last run; see {@link
 * PartitionIndex}. Owned by the controller's worker.
 */
public final class ControllerTasks {
    /** The maximum number of partitions being moved off draining brokers at a time. */
    static final int MAX_DRAINING_PARTITIONS = 100;

    /** The broker config with which an operator requests draining. */
    public static final String DRAINING_KEY = "node.draining";

    private final ReplicaPolicies policies;
    private PartitionIndex index = new PartitionIndex();

    /** Set when draining had nothing to move, until a topic, a broker or a broker config changes. */
    private boolean drainBlocked;

    /** The last deleted topics that were found to be held only by these registered brokers. */
    private PersistentMap<TopicId, Set<Integer>> checkedDeletions = PersistentMap.empty();

    private Set<Integer> checkedBrokers = Set.of();

    public ControllerTasks(BrokerConfig startup) {
        this.policies = new ReplicaPolicies(startup);
    }

    /** Frees the index on a broker that is not the controller. The next run builds it again. */
    public void releaseIndex() {
        index = new PartitionIndex();
        checkedDeletions = PersistentMap.empty();
    }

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
        moveIndexTo(state.image(), brokers);
        changes.addAll(index.dueChanges());
        if (changes.isEmpty()) {
            changes.addAll(drainChanges(state.image()));
        }
        changes.addAll(clearAbandonedDeletions(state));
        return changes;
    }

    /**
     * An absent broker is fenced, and becomes active again if it returns with the same incarnation. A starting broker
     * therefore keeps its state: it must not become active before it has checked its logs.
     */
    private static State nextState(State state, boolean here) {
        return switch (state) {
            case JOINING, STARTING -> state;
            case FENCED -> here ? State.ACTIVE : state;
            case ACTIVE, STOPPING -> here ? state : State.FENCED;
        };
    }

    private static boolean shouldDrain(ClusterImage image, int nodeId) {
        String wish =
                image.dynamicConfigs().brokers().getOrDefault(nodeId, Map.of()).get(DRAINING_KEY);
        return Boolean.parseBoolean(wish);
    }

    /** See {@link PartitionIndex#partitionsRead}. */
    long partitionsRead() {
        return index.partitionsRead();
    }

    private void moveIndexTo(ClusterImage image, Map<Integer, BrokerRegistration> brokers) {
        MetadataDelta delta;
        try {
            delta = index.moveTo(image, brokers, policies.defaults(image));
        } catch (RuntimeException bug) {
            releaseIndex(); // A partly updated index would silently omit partitions from then on.
            throw bug;
        }
        drainBlocked &= delta.changedTopics().isEmpty()
                && delta.deletedTopics().isEmpty()
                && delta.changedBrokers().isEmpty()
                && !delta.brokerConfigsChanged();
    }

    /** Reassigns partitions of draining brokers in batches. A plan reads all partitions, so it is made only if it can help. */
    private List<MetadataChange> drainChanges(ClusterImage image) {
        boolean replicasLeft = image.brokers().values().stream()
                .anyMatch(broker -> broker.draining() && index.replicasOn(broker.nodeId()) > 0);
        if (!replicasLeft || drainBlocked || index.reassigning() >= MAX_DRAINING_PARTITIONS) {
            return List.of();
        }
        List<MetadataChange> moves = new DrainPlan(image).next(MAX_DRAINING_PARTITIONS);
        drainBlocked = moves.isEmpty();
        return moves;
    }

    /** Stops tracking deleted topics for brokers that have left the cluster. */
    private List<MetadataChange> clearAbandonedDeletions(ClusterState state) {
        Set<Integer> brokers = state.image().brokers().keySet();
        PersistentMap<TopicId, Set<Integer>> deletions = PersistentMap.copyOf(state.deletedTopics());
        List<MetadataChange> cleared = new ArrayList<>();
        deletions.forEachPutSince(
                brokers.containsAll(checkedBrokers) ? checkedDeletions : PersistentMap.empty(),
                (id, holders) -> holders.stream()
                        .filter(holder -> !brokers.contains(holder))
                        .forEach(holder -> cleared.add(new DeletedTopicCleared(id, holder))));
        if (cleared.isEmpty()) {
            checkedDeletions = deletions;
            checkedBrokers = brokers;
        }
        return cleared;
    }

    /**
     * Moves leadership back to the preferred replicas on brokers whose leader imbalance is too high.
     *
     * @param imbalancePercent the percentage of a broker's preferred partitions that other brokers may lead
     */
    public List<MetadataChange> rebalance(ClusterImage image, int imbalancePercent) {
        moveIndexTo(image, image.brokers());
        Map<Integer, List<PartitionChanged>> elsewhere = new HashMap<>();
        Elections elections = new Elections(image.brokers());
        index.forEachNotLedByPreferred((topic, partition) -> elections
                .electPreferred(partition)
                .ifPresent(changed -> elsewhere
                        .computeIfAbsent(changed.leader(), first -> new ArrayList<>())
                        .add(new PartitionChanged(topic, changed))));
        List<MetadataChange> changes = new ArrayList<>();
        elsewhere.forEach((node, wrong) -> {
            if (wrong.size() * 100L > (long) imbalancePercent * index.preferredOn(node)) {
                changes.addAll(wrong);
            }
        });
        return changes;
    }
}

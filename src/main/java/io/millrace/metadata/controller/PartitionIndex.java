package io.millrace.metadata.controller;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The partitions that need the controller's attention, and the counts that its decisions use. Owned by {@link
 * ControllerTasks}.
 *
 * <p>The index depends only on the last image and broker states that it was given, not on which decisions were committed.
 * It moves to any other image by the delta between the two, so a new controller, a snapshot and a failed commit need no
 * special handling.
 */
final class PartitionIndex {
    /** The partitions for which {@link Elections#nextStep} has a change. */
    private final PartitionSet unsettled = new PartitionSet();

    private final PartitionSet notLedByPreferred = new PartitionSet();
    private final Map<Integer, BrokerCounts> counts = new HashMap<>();
    private int reassigning;
    private long partitionsRead;
    private ClusterImage image = ClusterState.empty(-1).image();
    private Elections elections = new Elections(Map.of());
    private ReplicaPolicy defaults = new ReplicaPolicy(1, false);

    private static final class BrokerCounts {
        private int replicas;
        private int preferred;
    }

    /**
     * Indexes another image, and returns what has changed since the last one.
     *
     * @param brokers the broker states to decide by, which may not be committed yet
     */
    MetadataDelta moveTo(ClusterImage next, Map<Integer, BrokerRegistration> brokers, ReplicaPolicy nextDefaults) {
        MetadataDelta delta = MetadataDelta.between(image, next);
        Elections before = elections;
        boolean defaultsChanged = !defaults.equals(nextDefaults);
        defaults = nextDefaults;
        image = next;
        elections = new Elections(brokers);
        for (TopicRegistration topic : delta.deletedTopics()) {
            topic.partitions().forEach(partition -> remove(topic.id(), partition));
        }
        for (TopicDelta topic : delta.changedTopics()) {
            TopicId id = topic.current().id();
            if (topic.previous().isPresent()) {
                removeReplaced(topic, topic.previous().get().partitions());
            }
            ReplicaPolicy policy = defaults.of(topic.current());
            topic.changedPartitions().forEach(partition -> add(id, partition, policy));
            if (topic.previous()
                    .filter(previous -> !defaults.of(previous).equals(policy))
                    .isPresent()) {
                reevaluate(topic.current(), partition -> true);
            }
        }
        if (!delta.previous().topicsById().isEmpty()) { // Otherwise every partition has just been evaluated.
            reevaluate(elections.brokersTreatedDifferentlyBy(before), defaultsChanged);
        }
        return delta;
    }

    /** Removes the earlier registrations of the changed partitions, and partitions whose addition was never committed. */
    private void removeReplaced(TopicDelta topic, List<PartitionRegistration> before) {
        TopicId id = topic.current().id();
        for (PartitionRegistration changed : topic.changedPartitions()) {
            topic.previousPartition(changed.partition()).ifPresent(old -> remove(id, old));
        }
        for (int index = topic.current().partitions().size(); index < before.size(); index++) {
            remove(id, before.get(index));
        }
    }

    /**
     * Finds the partitions that have a replica on one of these brokers by reading all of them. Brokers change state
     * rarely, and an index by broker would take more heap than the image.
     */
    private void reevaluate(List<Integer> brokers, boolean all) {
        if (all || !brokers.isEmpty()) {
            Predicate<PartitionRegistration> affected = partition -> all || containsAny(brokers, partition.replicas());
            image.topicsById().values().forEach(topic -> reevaluate(topic, affected));
        }
    }

    private void reevaluate(TopicRegistration topic, Predicate<PartitionRegistration> affected) {
        ReplicaPolicy policy = defaults.of(topic);
        List<PartitionRegistration> partitions = topic.partitions();
        partitionsRead += partitions.size();
        for (int index = 0; index < partitions.size(); index++) {
            PartitionRegistration partition = partitions.get(index);
            if (affected.test(partition)) {
                unsettled.set(
                        topic.id(), index, elections.nextStep(partition, policy).isPresent());
            }
        }
    }

    private static boolean containsAny(List<Integer> brokers, List<Integer> replicas) {
        for (int i = 0; i < replicas.size(); i++) {
            if (brokers.contains(replicas.get(i))) {
                return true;
            }
        }
        return false;
    }

    private void add(TopicId topic, PartitionRegistration partition, ReplicaPolicy policy) {
        unsettled.set(
                topic,
                partition.partition(),
                elections.nextStep(partition, policy).isPresent());
        notLedByPreferred.set(topic, partition.partition(), partition.leader() != partition.preferredLeader());
        count(partition, 1);
    }

    private void remove(TopicId topic, PartitionRegistration partition) {
        unsettled.set(topic, partition.partition(), false);
        notLedByPreferred.set(topic, partition.partition(), false);
        count(partition, -1);
    }

    private void count(PartitionRegistration partition, int sign) {
        partitionsRead++;
        for (Integer broker : partition.replicas()) {
            countsOf(broker).replicas += sign;
        }
        countsOf(partition.preferredLeader()).preferred += sign;
        reassigning += partition.reassigning() ? sign : 0;
    }

    private BrokerCounts countsOf(Integer broker) {
        return counts.computeIfAbsent(broker, first -> new BrokerCounts());
    }

    /** Returns the elections, ISR changes and completed reassignments that are due. */
    List<PartitionChanged> dueChanges() {
        List<PartitionChanged> changes = new ArrayList<>();
        unsettled.forEach(
                image,
                (topic, partition) -> changes.add(new PartitionChanged(
                        topic,
                        elections
                                .nextStep(
                                        partition,
                                        defaults.of(image.topic(topic).orElseThrow()))
                                .orElseThrow())));
        return changes;
    }

    void forEachNotLedByPreferred(BiConsumer<TopicId, PartitionRegistration> visitor) {
        notLedByPreferred.forEach(image, visitor);
    }

    int replicasOn(int broker) {
        return countsOf(broker).replicas;
    }

    /** Returns the number of partitions whose preferred leader is this broker. */
    int preferredOn(int broker) {
        return countsOf(broker).preferred;
    }

    /** Returns how many registrations have been read to maintain this index, a measure of work that no machine affects. */
    long partitionsRead() {
        return partitionsRead;
    }

    int reassigning() {
        return reassigning;
    }
}

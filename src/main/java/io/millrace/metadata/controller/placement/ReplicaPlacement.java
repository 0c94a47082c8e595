package io.millrace.metadata.controller.placement;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Assigns replicas for new partitions, and validates manual assignments. Immutable.
 *
 * <p>Leaders are assigned round-robin from a starting point derived from the topic name, so a dry run matches the real
 * assignment if nothing changes in between. {@link PlacementPlanner} chooses the other replicas, and the next broker
 * on the ring wins a tie. A replica on an inactive broker starts outside the ISR.
 */
public final class ReplicaPlacement {
    private final Map<Integer, BrokerRegistration> registered;
    /** The brokers eligible to lead, with racks alternating as far as possible. */
    private final List<Integer> ring;

    private final List<Integer> spare;
    private final PlacementPlanner planner;
    private final List<Integer> cordoned;

    public ReplicaPlacement(ClusterImage image) {
        registered = image.brokers();
        cordoned = registered.keySet().stream()
                .filter(node -> Cordons.isCordoned(image, node))
                .sorted()
                .toList();
        planner = PlacementPlanner.of(image);
        ring = interleaveRacks(planner.available(), planner.racks());
        spare = planner.eligible().stream().filter(node -> !ring.contains(node)).toList();
    }

    /** Assigns partitions round-robin, advancing the leader by one broker per partition. */
    public Outcome<List<PartitionRegistration>> place(
            String topic, int firstPartition, int count, int replicationFactor) {
        if (replicationFactor > ring.size() + spare.size() || ring.isEmpty()) {
            return Outcome.refused(
                    Reason.INVALID_REPLICATION_FACTOR,
                    ("Replication factor %s is larger than the number of available brokers: %s registered, %s"
                                            + " ready for new partitions. Add brokers, or lower the replication factor or default.replication.factor.")
                                    .formatted(replicationFactor, registered.size(), ring.size())
                            + (cordoned.isEmpty()
                                    ? ""
                                    : " Brokers " + cordoned + " are cordoned; see their cordoned.log.dirs.")
                            + registered.values().stream()
                                    .filter(BrokerRegistration::draining)
                                    .map(broker ->
                                            " Broker %1$s is draining; 'millrace broker drain %1$s --undo' ends that."
                                                    .formatted(broker.nodeId()))
                                    .sorted()
                                    .collect(Collectors.joining()));
        }
        List<PartitionRegistration> placed = new ArrayList<>(count);
        for (int partition = firstPartition; partition < firstPartition + count; partition++) {
            placed.add(registration(partition, replicas(topic, partition, replicationFactor)));
        }
        return Outcome.done(placed);
    }

    /** Validates and applies a manual assignment, with one replica list per new partition. */
    public Outcome<List<PartitionRegistration>> manual(
            int firstPartition, List<List<Integer>> assignments, int replicationFactor) {
        List<PartitionRegistration> placed = new ArrayList<>(assignments.size());
        for (List<Integer> replicas : assignments) {
            int partition = firstPartition + placed.size();
            String violation = validationError(replicas, replicationFactor);
            if (!violation.isEmpty()) {
                return Outcome.refused(
                        Reason.INVALID_REPLICA_ASSIGNMENT,
                        "Invalid replica assignment for partition " + partition + ": " + violation);
            }
            placed.add(registration(partition, replicas));
        }
        return Outcome.done(placed);
    }

    /**
     * Assigns a partition that is restored from tiered storage, at a later leader epoch. It keeps its previous brokers
     * where possible, and its replication factor unless the cluster has become too small. A broker must be available.
     */
    public PartitionRegistration restore(String topic, PartitionRegistration before) {
        List<Integer> previous = before.targetReplicas();
        List<Integer> order = ringOrder(topic, before.partition());
        int leader = previous.stream().filter(ring::contains).findFirst().orElse(order.get(0));
        List<Integer> replicas = planner.extend(
                List.of(leader),
                previous.size(),
                order,
                node -> previous.contains(node) ? previous.indexOf(node) : previous.size());
        return new PartitionRegistration(
                before.partition(),
                leader,
                before.leaderEpoch() + 1,
                before.nextPartitionEpoch(),
                replicas,
                replicas.stream().filter(planner::isActive).toList());
    }

    /** Adds brokers to the remaining replicas of a partition, up to its replication factor or as far as the cluster has any. */
    public List<Integer> refill(String topic, PartitionRegistration before, List<Integer> remaining) {
        return ring.isEmpty()
                ? remaining
                : planner.extend(
                        remaining, before.targetReplicas().size(), ringOrder(topic, before.partition()), node -> 0);
    }

    private List<Integer> replicas(String topic, int partition, int replicationFactor) {
        return planner.extend(List.of(), replicationFactor, ringOrder(topic, partition), node -> 0);
    }

    /** Returns the eligible brokers, starting with the partition's leader. */
    private List<Integer> ringOrder(String topic, int partition) {
        int leader = Math.floorMod(topic.hashCode() + partition, ring.size());
        int shift = ring.size() > 2 ? (partition / ring.size()) % (ring.size() - 1) : 0;
        List<Integer> order = new ArrayList<>();
        order.add(ring.get(leader));
        for (int step = 0; step < ring.size() - 1; step++) {
            int distance = 1 + (step + shift) % (ring.size() - 1);
            order.add(ring.get((leader + distance) % ring.size()));
        }
        for (int step = 0; step < spare.size(); step++) {
            order.add(spare.get((partition + step) % spare.size()));
        }
        return order;
    }

    /** Interleaves the racks in a fixed order, so that followers on the ring are chosen equally often. */
    private static List<Integer> interleaveRacks(List<Integer> brokers, RackRule rule) {
        Map<Integer, Deque<Integer>> racks = new LinkedHashMap<>();
        for (int broker : brokers) {
            racks.computeIfAbsent(rule.rackOf(broker), first -> new ArrayDeque<>())
                    .add(broker);
        }
        List<Integer> ordered = new ArrayList<>(brokers.size());
        while (ordered.size() < brokers.size()) {
            racks.values().stream()
                    .filter(left -> !left.isEmpty())
                    .map(Deque::remove)
                    .forEach(ordered::add);
        }
        return ordered;
    }

    private String validationError(List<Integer> replicas, int replicationFactor) {
        if (replicas.isEmpty()) {
            return "the replica list is empty.";
        }
        Set<Integer> seen = new HashSet<>();
        for (int replica : replicas) {
            if (!registered.containsKey(replica)) {
                return "broker " + replica + " is not registered.";
            }
            if (cordoned.contains(replica)) {
                return Cordons.rejection(replica);
            }
            if (!seen.add(replica)) {
                return "broker " + replica + " is listed more than once.";
            }
        }
        if (replicas.stream().noneMatch(planner::isActive)) {
            return "none of the brokers " + replicas + " is online.";
        }
        return replicas.size() == replicationFactor
                ? ""
                : "it has %s, but other partitions have %s."
                        .formatted(Amounts.count(replicas.size(), "replica"), replicationFactor);
    }

    private PartitionRegistration registration(int partition, List<Integer> replicas) {
        List<Integer> isr = replicas.stream().filter(planner::isActive).toList();
        return new PartitionRegistration(partition, isr.get(0), 0, 0, replicas, isr);
    }
}

package io.millrace.metadata.controller.placement;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns replicas for new partitions, and validates manual assignments. Immutable.
 *
 * <p>Leaders are assigned round-robin from a starting point derived from the topic name, so a dry run matches the real
 * assignment if nothing changes in between. The other replicas are the next brokers on the ring, preferring racks that
 * have no replica yet. Inactive brokers are used only if there are too few active ones, and start outside the ISR.
 * Draining and cordoned brokers are not used.
 */
public final class ReplicaPlacement {
    private final Map<Integer, BrokerRegistration> registered;
    /** The brokers eligible to lead, with racks alternating as far as possible. */
    private final List<BrokerRegistration> ring;

    private final List<BrokerRegistration> spare;
    private final List<Integer> cordoned;

    public ReplicaPlacement(ClusterImage image) {
        registered = image.brokers();
        cordoned = registered.keySet().stream()
                .filter(node -> Cordons.isCordoned(image, node))
                .sorted()
                .toList();
        List<BrokerRegistration> candidates = registered.values().stream()
                .filter(broker -> !broker.draining() && !cordoned.contains(broker.nodeId()))
                .sorted(Comparator.comparingInt(BrokerRegistration::nodeId))
                .toList();
        ring = interleaveRacks(
                candidates.stream().filter(BrokerRegistration::active).toList());
        spare = candidates.stream().filter(broker -> !broker.active()).toList();
    }

    /** Assigns partitions round-robin, advancing the leader by one broker per partition. */
    public Outcome<List<PartitionRegistration>> place(
            String topic, int firstPartition, int count, int replicationFactor) {
        if (replicationFactor > ring.size() + spare.size() || ring.isEmpty()) {
            return Outcome.refused(
                    Reason.INVALID_REPLICATION_FACTOR,
                    ("Replication factor %d is larger than the number of available brokers: %d registered, %d"
                                            + " ready for new partitions.")
                                    .formatted(replicationFactor, registered.size(), ring.size())
                            + (cordoned.isEmpty()
                                    ? ""
                                    : " Brokers " + cordoned + " are cordoned; see their cordoned.log.dirs."));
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
            String complaint = validationError(replicas, replicationFactor);
            if (!complaint.isEmpty()) {
                return Outcome.refused(
                        Reason.INVALID_REPLICA_ASSIGNMENT,
                        "Invalid replica assignment for partition " + partition + ": " + complaint);
            }
            placed.add(registration(partition, replicas));
        }
        return Outcome.done(placed);
    }

    /** Chooses the broker for an additional replica: prefers an unused rack, then the fewest replicas. */
    Optional<Integer> chooseExtraReplica(List<Integer> replicas, Map<Integer, Integer> replicaCounts) {
        Set<String> racks = new HashSet<>();
        replicas.stream()
                .map(registered::get)
                .filter(broker -> broker != null)
                .forEach(broker -> broker.rack().ifPresent(racks::add));
        return ring.stream()
                .filter(broker -> !replicas.contains(broker.nodeId()))
                .min(Comparator.<BrokerRegistration, Boolean>comparing(broker -> inOneOf(racks, broker))
                        .thenComparing(broker -> replicaCounts.getOrDefault(broker.nodeId(), 0)))
                .map(BrokerRegistration::nodeId);
    }

    private static boolean inOneOf(Set<String> racks, BrokerRegistration broker) {
        return broker.rack().filter(racks::contains).isPresent();
    }

    /** Makes two passes over the ring: first over racks not yet used, then over the remaining brokers. */
    private List<Integer> replicas(String topic, int partition, int replicationFactor) {
        int leader = Math.floorMod(topic.hashCode() + partition, ring.size());
        int shift = ring.size() > 2 ? (partition / ring.size()) % (ring.size() - 1) : 0;
        List<BrokerRegistration> order = new ArrayList<>();
        order.add(ring.get(leader));
        for (int step = 0; step < ring.size() - 1; step++) {
            int distance = 1 + (step + shift) % (ring.size() - 1);
            order.add(ring.get((leader + distance) % ring.size()));
        }
        Set<String> racks = new HashSet<>();
        List<BrokerRegistration> chosen = new ArrayList<>();
        List<BrokerRegistration> left = new ArrayList<>();
        for (BrokerRegistration broker : order) {
            boolean fresh = broker.rack().map(racks::add).orElse(true);
            (fresh ? chosen : left).add(broker);
        }
        return Stream.of(chosen, left, spare)
                .flatMap(List::stream)
                .map(BrokerRegistration::nodeId)
                .limit(replicationFactor)
                .toList();
    }

    /** Interleaves the racks in a fixed order, so that followers on the ring are chosen equally often. */
    private static List<BrokerRegistration> interleaveRacks(List<BrokerRegistration> brokers) {
        Map<String, Deque<BrokerRegistration>> racks = new LinkedHashMap<>();
        for (BrokerRegistration broker : brokers) {
            String place = broker.rack().map(rack -> "rack " + rack).orElse("node " + broker.nodeId());
            racks.computeIfAbsent(place, first -> new ArrayDeque<>()).add(broker);
        }
        List<BrokerRegistration> ordered = new ArrayList<>(brokers.size());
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
        if (replicas.stream().noneMatch(this::active)) {
            return "none of the brokers " + replicas + " is online.";
        }
        return replicas.size() == replicationFactor
                ? ""
                : "it has %s, but other partitions have %d."
                        .formatted(Amounts.count(replicas.size(), "replica"), replicationFactor);
    }

    private boolean active(int node) {
        BrokerRegistration broker = registered.get(node);
        return broker != null && broker.active();
    }

    private PartitionRegistration registration(int partition, List<Integer> replicas) {
        List<Integer> isr = replicas.stream().filter(this::active).toList();
        return new PartitionRegistration(partition, isr.get(0), 0, 0, replicas, isr);
    }
}

package io.millrace.metadata.controller.placement;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Chooses the brokers for a partition's replicas. Pure and immutable.
 *
 * <p>Draining and cordoned brokers get no new replica. Among the others, the order of preference is: a rack that the
 * partition does not use yet ({@link RackRule}), a running broker, the rack with the fewest of its replicas, the lowest
 * load. Racks come first because an outage ends, whereas an assignment stays. Callers differ only in how they measure
 * load.
 */
public final class PlacementPlanner {
    static final String NO_LEADER =
            "There is no leader to replicate from. Start a broker that has an up-to-date replica.";

    private final Map<Integer, BrokerRegistration> brokers;
    private final RackRule racks;
    private final List<Integer> eligible;
    private final List<Integer> available;

    public PlacementPlanner(Map<Integer, BrokerRegistration> brokers, Predicate<Integer> cordoned) {
        this.brokers = new HashMap<>(brokers);
        racks = new RackRule(brokers.values());
        eligible = brokers.values().stream()
                .filter(broker -> !broker.draining() && !broker.controllerOnly())
                .map(BrokerRegistration::nodeId)
                .filter(cordoned.negate())
                .sorted()
                .toList();
        available = eligible.stream().filter(this::isActive).toList();
    }

    public static PlacementPlanner of(ClusterImage image) {
        return draining(image, Set.of());
    }

    /** Returns the planner that applies once these brokers are draining too. */
    public static PlacementPlanner draining(ClusterImage image, Set<Integer> leaving) {
        Map<Integer, BrokerRegistration> brokers = new HashMap<>(image.brokers());
        leaving.forEach(node -> brokers.computeIfPresent(node, (id, broker) -> broker.draining(true)));
        return new PlacementPlanner(brokers, node -> Cordons.isCordoned(image, node));
    }

    /**
     * The replicas that a partition can be reassigned to now. Immutable.
     *
     * @param obstacle why they fall short of the request, and what to do about it
     */
    public record Target(List<Integer> replicas, Optional<String> obstacle) {
        public Target {
            replicas = List.copyOf(replicas);
        }
    }

    public RackRule racks() {
        return racks;
    }

    /** Returns the brokers that may be assigned new replicas, including those that are down, by ascending ID. */
    public List<Integer> eligible() {
        return eligible;
    }

    /** Returns the eligible brokers that are running. */
    public List<Integer> available() {
        return available;
    }

    boolean isActive(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.active();
    }

    boolean isDraining(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.draining();
    }

    /** Adds candidates until there are {@code count} replicas or no more candidates. The earlier one wins a tie. */
    List<Integer> extend(List<Integer> kept, int count, List<Integer> candidates, ToLongFunction<Integer> load) {
        List<Integer> chosen = new ArrayList<>(kept);
        Comparator<Integer> preference = Comparator.<Integer, Boolean>comparing(
                        node -> racks.neighbors(chosen, node) > 0)
                .thenComparing(node -> !isActive(node))
                .thenComparingInt(node -> racks.neighbors(chosen, node))
                .thenComparingLong(load);
        List<Integer> left = new ArrayList<>(candidates);
        left.removeAll(kept);
        while (chosen.size() < count && !left.isEmpty()) {
            Integer best = Collections.min(left, preference);
            left.remove(/* element */ best);
            chosen.add(best);
        }
        return chosen;
    }

    /** Keeps at most {@code count} of the replicas, in their order. It prefers in-sync ones, above all the first. */
    List<Integer> retain(List<Integer> replicas, List<Integer> isr, int count, ToLongFunction<Integer> load) {
        if (replicas.size() <= count) {
            return replicas;
        }
        List<Integer> first = replicas.stream().filter(isr::contains).limit(1).toList();
        List<Integer> kept =
                extend(first, count, replicas, node -> isr.contains(node) ? load.applyAsLong(node) : Long.MAX_VALUE);
        return replicas.stream().filter(kept::contains).toList();
    }

    /** Plans {@code count} replicas for an existing partition, none on a draining broker, with the fewest moves. */
    public Target reassign(PartitionRegistration partition, int count, ToLongFunction<Integer> load) {
        List<Integer> current = partition.targetReplicas();
        if (!partition.hasLeader()) {
            return new Target(current, Optional.of(NO_LEADER));
        }
        List<Integer> staying =
                current.stream().filter(node -> !isDraining(node)).toList();
        List<Integer> kept = retain(staying, partition.isr(), count, load);
        List<Integer> ideal = extend(kept, count, eligible, load);
        List<Integer> chosen = extend(kept, count, available, load);
        boolean resizes = count != current.size();
        int requiredSpan = resizes ? racks.span(ideal) : Math.min(racks.span(ideal), racks.span(current));
        // A reduction must not give up a running replica in favor of one that is down.
        boolean shrinks = count < current.size();
        List<Integer> down = ideal.stream()
                .filter(node -> !isActive(node) && (shrinks || !kept.contains(node)))
                .sorted()
                .toList();
        if (!down.isEmpty() && (shrinks || chosen.size() < ideal.size() || racks.span(chosen) < requiredSpan)) {
            return new Target(
                    current,
                    Optional.of(
                            "Broker %s is down, and is needed for the number of replicas or racks. Start it, or retire it with 'millrace cluster shrink'."
                                    .formatted(down.get(0))));
        }
        if (chosen.size() < count) {
            return new Target(
                    resizes ? current : inPlace(current, extend(chosen, count, current, load)),
                    Optional.of(
                            "Too few brokers are neither draining nor cordoned. Add a broker, or lower the replication factor."));
        }
        return new Target(inPlace(current, chosen), Optional.empty());
    }

    /** Gives each new replica the position of one that leaves, so that preferred leaders stay evenly spread. */
    private static List<Integer> inPlace(List<Integer> current, List<Integer> chosen) {
        List<Integer> added = new ArrayList<>(chosen);
        added.removeAll(current);
        List<Integer> ordered = new ArrayList<>();
        for (int replica : current) {
            if (chosen.contains(replica)) {
                ordered.add(replica);
            } else if (!added.isEmpty()) {
                ordered.add(added.removeFirst());
            }
        }
        ordered.addAll(added);
        return ordered;
    }
}

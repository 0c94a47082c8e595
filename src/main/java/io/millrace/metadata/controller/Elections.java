package io.millrace.metadata.controller;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Derives a partition's leader and ISR from the broker states. Immutable.
 *
 * <p>Leaders are elected from the ISR, except by {@link #electUnclean}. An inactive broker is removed from an ISR as long
 * as an active member remains. If none does, the ISR is left unchanged, since any of its members may be the one that
 * returns.
 */
final class Elections {
    private final Map<Integer, BrokerRegistration> brokers;

    Elections(Map<Integer, BrokerRegistration> brokers) {
        this.brokers = brokers;
    }

    /** Returns the change that the partition needs next; empty if none. Only the brokers in its ISR affect this. */
    Optional<PartitionRegistration> nextStep(PartitionRegistration partition) {
        return isSettled(partition) ? Optional.empty() : reconcile(partition).or(() -> completeReassignment(partition));
    }

    /** Recognizes the normal case without allocating, because a new controller evaluates every partition. */
    private boolean isSettled(PartitionRegistration partition) {
        List<Integer> isr = partition.isr();
        for (int i = 0; i < isr.size(); i++) {
            if (!active(isr.get(i))) {
                return false;
            }
        }
        return !partition.reassigning() && isr.contains(partition.leader()) && !draining(partition.leader());
    }

    /** Returns the brokers whose state differs between the two in a way that can affect a decision. */
    List<Integer> brokersTreatedDifferentlyBy(Elections other) {
        return Stream.concat(brokers.keySet().stream(), other.brokers.keySet().stream())
                .filter(node -> active(node) != other.active(node) || draining(node) != other.draining(node))
                .distinct()
                .toList();
    }

    /** Returns the partition as the broker states require it; empty if no change is needed. */
    Optional<PartitionRegistration> reconcile(PartitionRegistration partition) {
        List<Integer> active = partition.isr().stream().filter(this::active).toList();
        if (active.isEmpty()) {
            return partition.hasLeader()
                    ? Optional.of(partition.withLeader(PartitionRegistration.NO_LEADER, partition.isr()))
                    : Optional.empty();
        }
        int best = best(partition, active);
        boolean stays = active.contains(partition.leader()) && (!draining(partition.leader()) || draining(best));
        if (!stays) {
            return Optional.of(partition.withLeader(best, active));
        }
        return active.equals(partition.isr()) ? Optional.empty() : Optional.of(partition.withIsr(active));
    }

    /** Chooses the leader among the given in-sync replicas; no leader if none of them is active. */
    int chooseLeader(PartitionRegistration partition, List<Integer> inSync) {
        List<Integer> active = inSync.stream().filter(this::active).toList();
        return active.isEmpty() ? PartitionRegistration.NO_LEADER : best(partition, active);
    }

    /** Returns the partition with its reassignment completed; empty until the new replicas have caught up. */
    Optional<PartitionRegistration> completeReassignment(PartitionRegistration partition) {
        List<Integer> isr = partition.isr().stream()
                .filter(node -> !partition.removing().contains(node))
                .toList();
        boolean arrived = partition.reassigning()
                && partition.hasLeader()
                && !isr.isEmpty()
                && isr.containsAll(partition.adding());
        if (!arrived) {
            return Optional.empty();
        }
        int leader = isr.contains(partition.leader()) ? partition.leader() : best(partition, isr);
        return Optional.of(partition.withReplicas(partition.targetReplicas(), isr, leader, List.of(), List.of()));
    }

    /** Elects the preferred replica; empty if it already leads or is not eligible. */
    Optional<PartitionRegistration> electPreferred(PartitionRegistration partition) {
        int preferred = partition.preferredLeader();
        boolean able = partition.leader() != preferred
                && partition.isr().contains(preferred)
                && active(preferred)
                && !draining(preferred);
        return able ? Optional.of(partition.withLeader(preferred, partition.isr())) : Optional.empty();
    }

    /** Elects an out-of-sync replica, which loses records; empty if no replica is active. */
    Optional<PartitionRegistration> electUnclean(PartitionRegistration partition) {
        return preferenceOrder(partition)
                .filter(this::active)
                .findFirst()
                .map(survivor -> partition.withLeader(survivor, List.of(survivor)));
    }

    private static Stream<Integer> preferenceOrder(PartitionRegistration partition) {
        return Stream.concat(partition.targetReplicas().stream(), partition.replicas().stream());
    }

    /** Returns the first candidate in preference order, choosing a draining broker only if all are draining. */
    private int best(PartitionRegistration partition, List<Integer> candidates) {
        Predicate<Integer> stays = node -> !draining(node);
        return preferenceOrder(partition)
                .filter(candidates::contains)
                .filter(stays)
                .findFirst()
                .or(() ->
                        preferenceOrder(partition).filter(candidates::contains).findFirst())
                .orElseGet(() -> candidates.get(0));
    }

    private boolean active(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.active();
    }

    private boolean draining(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.draining();
    }
}

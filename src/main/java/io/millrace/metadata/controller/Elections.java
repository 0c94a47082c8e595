package io.millrace.metadata.controller;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.replica.LogComparison;
import io.millrace.metadata.controller.replica.PartitionChangeBuilder;
import io.millrace.metadata.controller.replica.ReplicaPolicy;
import io.millrace.metadata.controller.replica.ReplicaRemoval;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives a partition's leader and ISR from the broker states. Immutable.
 *
 * <p>Leaders are elected from the ISR, then from the ELR, and otherwise by comparing logs. An inactive broker is removed
 * from an ISR as long as there is a leader. If there is none, the ISR is left unchanged, since any of its members may be
 * the one that returns. A demoted broker is removed only from an ISR that stays large enough without it.
 */
public final class Elections {
    private final Map<Integer, BrokerRegistration> brokers;
    private final Set<Integer> lagging;

    public Elections(Map<Integer, BrokerRegistration> brokers) {
        this(brokers, Set.of());
    }

    /** @param lagging brokers that may lack records above the high watermark, and so lose a tie */
    Elections(Map<Integer, BrokerRegistration> brokers, Set<Integer> lagging) {
        this.lagging = lagging;
        this.brokers = brokers;
    }

    /** Returns the change that the partition needs next; empty if none. Only the brokers of its replicas affect this. */
    Optional<PartitionRegistration> nextStep(PartitionRegistration partition, ReplicaPolicy policy) {
        return isSettled(partition)
                ? Optional.empty()
                : reconcile(partition, policy).or(() -> completeReassignment(partition, policy));
    }

    /** Recognizes the normal case without allocating, because a new controller evaluates every partition. */
    private boolean isSettled(PartitionRegistration partition) {
        List<Integer> isr = partition.isr();
        for (int i = 0; i < isr.size(); i++) {
            if (!active(isr.get(i)) || demoted(isr.get(i))) {
                return false;
            }
        }
        return !partition.reassigning()
                && partition.elr().isEmpty()
                && partition.election().lostLogs().isEmpty()
                && isr.contains(partition.leader())
                && reluctance(partition.leader()) == 0;
    }

    /** Returns the brokers whose state differs between the two in a way that can affect a decision. */
    List<Integer> brokersTreatedDifferentlyBy(Elections other) {
        return Stream.concat(brokers.keySet().stream(), other.brokers.keySet().stream())
                .filter(node -> active(node) != other.active(node)
                        || reluctance(node) != other.reluctance(node)
                        || demoted(node) != other.demoted(node)
                        || brokers.containsKey(node) != other.brokers.containsKey(node))
                .distinct()
                .toList();
    }

    /** Returns the partition as the broker states require it; empty if no change is needed. */
    Optional<PartitionRegistration> reconcile(PartitionRegistration partition, ReplicaPolicy policy) {
        if (!partition.hasLeader() && activeOf(partition.eligibleReplicas()).isEmpty()) {
            boolean automatic = policy.uncleanElections() || allLogsAreBack(partition);
            return automatic ? electUnclean(partition, policy) : Optional.empty();
        }
        return electAmong(partition, partition.replicas(), new PartitionChangeBuilder(partition, policy))
                .buildIfChanged();
    }

    /** Sets the leader and the ISR from the eligible replicas among {@code candidates}. The leader stays if it can. */
    public PartitionChangeBuilder electAmong(
            PartitionRegistration partition, List<Integer> candidates, PartitionChangeBuilder change) {
        List<Integer> live = activeOf(candidates);
        List<Integer> isr = partition.isr().stream().filter(live::contains).toList();
        if (!isr.isEmpty()) {
            int best = best(partition, isr);
            boolean stays = isr.contains(partition.leader()) && reluctance(partition.leader()) <= reluctance(best);
            int leader = stays ? partition.leader() : best;
            List<Integer> healthy = isr.stream()
                    .filter(node -> node == leader || !demoted(node))
                    .toList();
            return change.leader(leader).isr(change.canSpareDemoted(healthy) ? healthy : isr);
        }
        List<Integer> elr = partition.elr().stream().filter(live::contains).toList();
        if (elr.isEmpty()) {
            return change.leader(PartitionRegistration.NO_LEADER);
        }
        int best = best(partition, elr);
        return change.leader(best).isr(List.of(best));
    }

    /** Returns whether waiting cannot bring back a better log. A broker that was removed from the cluster does not return. */
    private boolean allLogsAreBack(PartitionRegistration partition) {
        ElectionState state = partition.election();
        return partition.eligibleReplicas().isEmpty()
                && state.lostLogs().isEmpty()
                && partition.replicas().stream()
                        .filter(brokers::containsKey)
                        .allMatch(node -> active(node)
                                && state.logEndOf(node)
                                        .filter(ElectionState.LogEnd::readable)
                                        .isPresent());
    }

    /** Returns the partition with its reassignment completed; empty while {@link ReplicaRemoval} makes it wait. */
    Optional<PartitionRegistration> completeReassignment(PartitionRegistration partition, ReplicaPolicy policy) {
        List<Integer> target = partition.targetReplicas();
        boolean due = partition.reassigning()
                && partition.hasLeader()
                && ReplicaRemoval.awaited(partition, target, policy.minInsyncReplicas())
                        .isEmpty();
        return due ? Optional.of(endReassignment(partition, policy, target)) : Optional.empty();
    }

    /** Drops all other replicas, and elects a leader if it is one of them. */
    PartitionRegistration endReassignment(PartitionRegistration partition, ReplicaPolicy policy, List<Integer> kept) {
        PartitionChangeBuilder change =
                new PartitionChangeBuilder(partition, policy).replicas(kept, List.of(), List.of());
        return electAmong(partition, kept, change).build();
    }

    /** Elects the preferred replica; empty if it already leads or is not eligible. */
    Optional<PartitionRegistration> electPreferred(PartitionRegistration partition) {
        int preferred = partition.preferredLeader();
        boolean able = partition.leader() != preferred
                && partition.isr().contains(preferred)
                && active(preferred)
                && reluctance(preferred) == 0
                && !demoted(preferred);
        return able ? Optional.of(partition.withLeader(preferred, partition.isr())) : Optional.empty();
    }

    /** Elects the active replica with the best log, which may lose records. Empty if there is none, or a report is awaited. */
    Optional<PartitionRegistration> electUnclean(PartitionRegistration partition, ReplicaPolicy policy) {
        if (!awaitedReports(partition).isEmpty()) {
            return Optional.empty();
        }
        List<Integer> live = activeOf(preferenceOrder(partition).distinct().toList());
        return LogComparison.best(partition, live)
                .or(() -> LogComparison.unreported(partition, live).stream().findFirst())
                .map(best -> new PartitionChangeBuilder(partition, policy)
                        .leader(best)
                        .isr(List.of(best))
                        .build());
    }

    /** Returns the active replicas whose log ends an unclean election still needs. A single candidate needs no comparison. */
    List<Integer> awaitedReports(PartitionRegistration partition) {
        List<Integer> live = activeOf(partition.replicas());
        return live.size() > 1 ? LogComparison.unreported(partition, live) : List.of();
    }

    public List<Integer> activeOf(List<Integer> nodes) {
        return nodes.stream().filter(this::active).toList();
    }

    private static Stream<Integer> preferenceOrder(PartitionRegistration partition) {
        return Stream.concat(partition.targetReplicas().stream(), partition.replicas().stream());
    }

    /** Returns the first of the least reluctant candidates, in preference order. */
    private int best(PartitionRegistration partition, List<Integer> candidates) {
        return preferenceOrder(partition)
                .filter(candidates::contains)
                .reduce((first, next) -> rank(next) < rank(first) ? next : first)
                .orElseGet(() -> candidates.get(0));
    }

    private int rank(int node) {
        return 2 * reluctance(node) + (lagging.contains(node) ? 1 : 0);
    }

    private boolean active(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.active();
    }

    private boolean demoted(int node) {
        BrokerRegistration broker = brokers.get(node);
        return broker != null && broker.demotion().isPresent();
    }

    /** Ranks brokers as leaders: normal ones with 0, then draining ones, then a demoted one. */
    private int reluctance(int node) {
        BrokerRegistration broker = brokers.get(node);
        if (broker == null) {
            return 0;
        }
        return broker.demotedAsLeader() ? 2 : broker.draining() ? 1 : 0;
    }
}

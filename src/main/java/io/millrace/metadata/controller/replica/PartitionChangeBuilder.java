package io.millrace.metadata.controller.replica;

import io.millrace.common.Invariants;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.ElectionState.LogEnd;
import io.millrace.metadata.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds the next registration of a partition, and derives its ELR and epochs. Confined to one decision.
 *
 * <ul>
 *   <li>A replica that leaves the ISR stays eligible for as long as the high watermark cannot advance without it.
 *   <li>A leader that was not eligible starts an unclean epoch, in which no other replica is eligible.
 *   <li>The leader epoch is incremented if the leader changes, or if a replica is removed or disqualified. The leader
 *       then forgets the progress of its followers.
 * </ul>
 */
public final class PartitionChangeBuilder {
    private final PartitionRegistration before;
    private final ReplicaPolicy policy;
    private final Set<Integer> eligible;
    private final Set<Integer> lostLogs;
    private final List<LogEnd> logEnds;
    private int leader;
    private List<Integer> isr;
    private List<Integer> replicas;
    private List<Integer> adding;
    private List<Integer> removing;
    private boolean fencesFollowers;
    private boolean lossAccepted;

    public PartitionChangeBuilder(PartitionRegistration before, ReplicaPolicy policy) {
        this.before = before;
        this.policy = policy;
        eligible = new TreeSet<>(before.eligibleReplicas());
        lostLogs = new TreeSet<>(before.election().lostLogs());
        logEnds = new ArrayList<>(before.election().logEnds());
        leader = before.leader();
        isr = before.isr();
        replicas = before.replicas();
        adding = before.adding();
        removing = before.removing();
    }

    public PartitionChangeBuilder leader(int nodeId) {
        leader = nodeId;
        return this;
    }

    public PartitionChangeBuilder isr(List<Integer> changed) {
        isr = changed;
        return this;
    }

    /** Returns whether these in-sync replicas are enough without a demoted broker. */
    public boolean canSpareDemoted(List<Integer> others) {
        return others.size() >= Demotion.minIsrSize(policy.minInsyncReplicas());
    }

    /** Sets the assignment. Replicas that are no longer in it leave the ISR and the ELR. */
    public PartitionChangeBuilder replicas(List<Integer> all, List<Integer> nowAdding, List<Integer> nowRemoving) {
        replicas = all;
        adding = nowAdding;
        removing = nowRemoving;
        return isr(isr.stream().filter(all::contains).toList());
    }

    /** Removes a replica that may lack committed records from both the ISR and the ELR. */
    public PartitionChangeBuilder disqualify(int nodeId) {
        fencesFollowers |= eligible.remove(nodeId);
        return isr(isr.stream().filter(node -> node != nodeId).toList());
    }

    /** Starts a leader epoch, which voids the followers' progress and any ISR change in flight. */
    public PartitionChangeBuilder fenceFollowers() {
        fencesFollowers = true;
        return this;
    }

    /** See {@link ElectionState#lostLogs}. */
    public PartitionChangeBuilder lostLog(int nodeId, boolean lost) {
        if (lost) {
            lostLogs.add(nodeId);
        } else {
            lostLogs.remove(nodeId);
        }
        return this;
    }

    public PartitionChangeBuilder logEnd(LogEnd end) {
        forgetLogEnd(end.nodeId());
        logEnds.add(end);
        return this;
    }

    public PartitionChangeBuilder forgetLogEnd(int nodeId) {
        logEnds.removeIf(end -> end.nodeId() == nodeId);
        return this;
    }

    /** Starts an unclean epoch without an election. */
    public PartitionChangeBuilder acceptLoss() {
        lossAccepted = true;
        return this;
    }

    /** Returns the registration with the next partition epoch, even if nothing else has changed. */
    public PartitionRegistration build() {
        return build(before.nextPartitionEpoch());
    }

    public Optional<PartitionRegistration> buildIfChanged() {
        return build(before.partitionEpoch()).equals(before) ? Optional.empty() : Optional.of(build());
    }

    private PartitionRegistration build(int partitionEpoch) {
        boolean hasLeader = leader != PartitionRegistration.NO_LEADER;
        Invariants.check(!hasLeader || isr.contains(leader), "broker %s is not in the ISR %s", leader, isr);
        Invariants.check(replicas.containsAll(isr), "ISR %s is not a subset of the replicas %s", isr, replicas);
        boolean unclean = lossAccepted || (hasLeader && !eligible.contains(leader));
        boolean newEpoch =
                unclean || fencesFollowers || leader != before.leader() || !replicas.containsAll(before.replicas());
        int leaderEpoch = before.leaderEpoch() + (newEpoch ? 1 : 0);
        PartitionRegistration next = new PartitionRegistration(
                before.partition(), leader, leaderEpoch, partitionEpoch, replicas, isr, adding, removing);
        int uncleanEpoch = unclean ? leaderEpoch : before.uncleanEpoch();
        boolean canCommit = hasLeader && isr.size() >= next.effectiveMinIsr(policy.minInsyncReplicas());
        return next.withElection(
                unclean || canCommit
                        ? new ElectionState(List.of(), uncleanEpoch, List.of(), List.of())
                        : new ElectionState(List.copyOf(eligible), uncleanEpoch, List.copyOf(lostLogs), logEnds));
    }
}

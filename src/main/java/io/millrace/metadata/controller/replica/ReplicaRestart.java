package io.millrace.metadata.controller.replica;

import io.millrace.metadata.PartitionRegistration;
import java.util.List;
import java.util.Optional;

/** Decides what a partition makes of a replica that restarts, possibly without some of its records. Stateless. */
public final class ReplicaRestart {
    private ReplicaRestart() {}

    /**
     * Returns the changed partition, if it changes. The replica never resumes the leader epoch of its previous process. The
     * election is left to the controller, which knows who is alive: after a power failure, all are still registered as active.
     *
     * @param lossAccepted whether the broker's old disks were given up, in a cluster restore or a quorum recovery
     */
    public static Optional<PartitionRegistration> apply(
            PartitionRegistration partition, ReplicaPolicy policy, int nodeId, ReplicaLoss loss, boolean lossAccepted) {
        PartitionChangeBuilder change = new PartitionChangeBuilder(partition, policy).forgetLogEnd(nodeId);
        if (partition.leader() == nodeId) {
            change.leader(PartitionRegistration.NO_LEADER);
        }
        if (loss == ReplicaLoss.NONE) {
            return change.buildIfChanged();
        }
        // A missing log may be on a disk that is not mounted. Otherwise a single replica has nothing to wait for.
        boolean onlyCopy = partition.replicas().size() == 1 && loss != ReplicaLoss.MISSING;
        if (isLastEligible(partition, nodeId) && (lossAccepted || onlyCopy)) {
            return change.isr(List.of(nodeId)).acceptLoss().buildIfChanged();
        }
        return change.disqualify(nodeId)
                .lostLog(nodeId, !lossAccepted && hasLostLog(partition, nodeId, loss))
                .buildIfChanged();
    }

    private static boolean hasLostLog(PartitionRegistration partition, int nodeId, ReplicaLoss loss) {
        boolean lostBefore = partition.election().lostLogs().contains(nodeId);
        boolean neverInSync =
                !partition.isEligible(nodeId) && partition.adding().contains(nodeId);
        return switch (loss) {
            case NONE, UNFLUSHED, UNLISTED -> lostBefore;
            case OUTDATED -> !lostBefore; // The directory that was missing is back.
            case PARTIAL, MISSING -> lostBefore || !neverInSync;
        };
    }

    /** Recognizes a partition that quorum recovery has given to a broker without its log. A missing directory may have an earlier replica. */
    public static boolean restartsEmpty(PartitionRegistration partition, ReplicaLoss.Lookup losses) {
        return partition.replicas().size() == 1
                && partition.uncleanEpoch() == partition.leaderEpoch()
                && partition.eligibleReplicas().isEmpty()
                && !losses.lacksDirectory();
    }

    /** Returns whether no other replica is known to have every committed record. */
    public static boolean isLastEligible(PartitionRegistration partition, int nodeId) {
        return partition.eligibleReplicas().equals(List.of(nodeId));
    }
}

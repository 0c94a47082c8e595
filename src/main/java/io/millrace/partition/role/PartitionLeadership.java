package io.millrace.partition.role;

import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RestoredPartition;
import java.util.Optional;

/**
 * A partition's leadership metadata, from this broker's point of view. Immutable.
 *
 * @param readOnlyError the error for client writes if the records come from an {@link AppendSource}, or empty if producers write to the partition; changes only with the leader epoch
 * @param restored present if the partition was deleted and restored
 */
public record PartitionLeadership(
        int nodeId,
        PartitionRegistration registration,
        Optional<OperationError> readOnlyError,
        Optional<RestoredPartition> restored) {
    /** Creates the metadata of a partition that producers write to. */
    public PartitionLeadership(int nodeId, PartitionRegistration registration) {
        this(nodeId, registration, Optional.empty(), Optional.empty());
    }

    public int leader() {
        return registration.leader();
    }

    public int leaderEpoch() {
        return registration.leaderEpoch();
    }

    public boolean isLeader() {
        return leader() == nodeId;
    }

    /** Returns whether this broker leads the partition and gets its records from an append source. */
    public boolean followsSource() {
        return isLeader() && readOnlyError.isPresent();
    }

    /** Returns whether another replica is in the ISR or the ELR, and so has all committed records. */
    public boolean othersEligible() {
        return registration.eligibleReplicas().stream().anyMatch(node -> node != nodeId);
    }

    public boolean isEligible() {
        return registration.isEligible(nodeId);
    }

    /** Returns whether a leader may lack committed records of that epoch: after an unclean election, or because they were mirrored. */
    boolean mayLoseRecordsOf(int recordEpoch) {
        return registration.uncleanEpoch() > recordEpoch
                || readOnlyError.isPresent()
                || MirrorTopic.lastMirroredEpoch(leaderEpoch()) >= recordEpoch;
    }

    /** Returns whether this broker has the only replica, so that everything on its disk is committed. */
    public boolean isSoleReplica() {
        return registration.replicas().size() == 1;
    }

    /** Returns the error for client requests in this leader epoch, or empty if this broker is the leader. */
    Optional<OperationError> notLeaderError(TopicPartition partition) {
        if (isLeader()) {
            return Optional.empty();
        }
        return registration
                .noLeaderError(partition.topic())
                .or(() -> Optional.of(new OperationError(
                        OperationError.Reason.NOT_LEADER,
                        "this broker is not the leader of " + partition + "; the leader is broker " + leader()
                                + " in leader epoch " + leaderEpoch())));
    }
}

package io.millrace.partition;

import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.role.FollowerWriter;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.role.ReplicaRole;
import io.millrace.partition.role.ReplicaState;
import io.millrace.log.LogCorruption;
import io.millrace.log.PartitionLog;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a replica with corrupt records. If other replicas are in sync, it leaves the ISR, which also gives up
 * leadership. It then truncates its log at the corruption and replicates the rest again. The last in-sync replica keeps
 * its data. Owned by the partition's context.
 */
final class CorruptReplicaRepair {
    private static final Logger log = LoggerFactory.getLogger(CorruptReplicaRepair.class);

    private static final long LOOK_INTERVAL_MS = 10_000;

    private final PartitionLog partitionLog;
    private final ReplicaState state;
    private final IsrWithdrawal withdrawal;
    private final FollowerWriter following;

    private long nextLookMs = Long.MIN_VALUE;

    /** Unrepairable corruption that has already been logged. */
    private Optional<LogCorruption> lamented = Optional.empty();

    CorruptReplicaRepair(
            PartitionLog partitionLog, ReplicaState state, IsrWithdrawal withdrawal, FollowerWriter following) {
        this.partitionLog = partitionLog;
        this.state = state;
        this.withdrawal = withdrawal;
        this.following = following;
    }

    /** Checks the log's files when this replica becomes leader, because the followers will rely on them. */
    void onLeading() {
        nextLookMs = Long.MIN_VALUE;
    }

    /**
     * Checks the log's files if due, and takes the next repair step if there is corruption.
     *
     * @return whether there was corruption, in which case the replica's acknowledged offset must be published again
     */
    boolean onTime(PartitionOwner owner) {
        if ((partitionLog.damage().filesAreInDoubt() || owner.nowMs() >= nextLookMs)
                && owner.mayLookFor(partitionLog.segmentCount())) {
            nextLookMs = owner.nowMs() + LOOK_INTERVAL_MS;
            lookForFiles();
        }
        Optional<LogCorruption> damage = partitionLog.damage().first();
        if (damage.isEmpty()) {
            return false;
        }
        PartitionLeadership partitionLeadership = state.term();
        if (!partitionLeadership.othersInSync()) {
            lament(damage.get());
        } else if (partitionLeadership.inSync()) {
            withdrawal.leave(owner, damage.get().sentence());
        } else if (state.role() instanceof ReplicaRole.Following follows
                && follows.leader() != PartitionRegistration.NO_LEADER) {
            following.cutDamage(follows.state());
        }
        return true;
    }

    private void lookForFiles() {
        try {
            partitionLog.damage().lookForFiles();
        } catch (IOException failed) {
            log.warn(
                    "{}: failed to check {} for missing files: {}",
                    partitionLog.topicPartition(),
                    partitionLog.directory(),
                    failed.toString());
        }
    }

    private void lament(LogCorruption logCorruption) {
        if (!lamented.equals(Optional.of(logCorruption))) {
            lamented = Optional.of(logCorruption);
            log.error(
                    "{}: {}; there is no other in-sync replica to repair them from. Reads of these records fail,"
                            + " and other requests are not affected. {}",
                    partitionLog.topicPartition(),
                    logCorruption.sentence(),
                    logCorruption.advice());
        }
    }
}

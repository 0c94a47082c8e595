package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.append.RestoreRules;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.role.RemoteLogAlignment;
import io.millrace.partition.role.ReplicaState;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica from one role to the next: into a new leader epoch, offline, or off this broker. Each change fails the requests
 * that can no longer succeed, and publishes the new role. Owned by the partition's context.
 */
public final class RoleChanges {
    private static final Logger log = LoggerFactory.getLogger(RoleChanges.class);

    private final HostedPartition partition;
    private final ReplicaState state;
    private final OwnerAssignment assignment;
    private final StorageHealth health;
    private final LeaderAppends appends;
    private final RestoreRules restore;
    private final RecordDeletions deletions;
    private final FollowerTracking followers;
    private final CorruptReplicaRepair repair;
    private final ProgressPublisher publisher;

    /** A leader epoch that could not start because of a disk failure. It is retried once the disk has recovered. */
    private @Nullable PartitionLeadership unapplied;

    RoleChanges(
            HostedPartition partition,
            ReplicaState state,
            OwnerAssignment assignment,
            StorageHealth health,
            LeaderAppends appends,
            RestoreRules restore,
            RecordDeletions deletions,
            FollowerTracking followers,
            CorruptReplicaRepair repair,
            ProgressPublisher publisher) {
        this.partition = partition;
        this.state = state;
        this.assignment = assignment;
        this.health = health;
        this.appends = appends;
        this.restore = restore;
        this.deletions = deletions;
        this.followers = followers;
        this.repair = repair;
        this.publisher = publisher;
    }

    /** Starts a new leader epoch, or applies a newer registration within the current one. Ignores stale updates. */
    public boolean apply(PartitionLeadership leadership) {
        if (leadership.leaderEpoch() < state.leaderEpoch()) {
            return false;
        }
        if (!state.down() && leadership.leaderEpoch() > state.leaderEpoch()) {
            return beginEpoch(leadership);
        }
        state.updateLeadership(leadership);
        if (state.isServing()) {
            followers.updateRegistration(state.leader(), leadership.registration());
        }
        return state.isServing();
    }

    private boolean beginEpoch(PartitionLeadership leadership) {
        unapplied = null;
        try {
            prepareLog(partition.log(), leadership, partition.remoteRange());
        } catch (IOException failure) {
            health.writeFailed(failure);
            unapplied = leadership;
            return false;
        }
        log.info(
                "{}: leader is broker {} in leader epoch {} (previous epoch {}), log end offset {}, high watermark {}",
                partition.topicPartition(),
                leadership.leader(),
                leadership.leaderEpoch(),
                state.leaderEpoch(),
                partition.log().logEnd().offset(),
                state.highWatermark());
        state.beginEpoch(leadership, assignment.owner().nowMs());
        restore.onLeaderEpoch();
        if (leadership.isLeader()) {
            partition.keepForUnknownReaders();
            repair.onBecomeLeader();
            appends.endOldTransactions();
        }
        state.clientError().ifPresent(reason -> {
            appends.failRetriable(reason);
            deletions.failAll(reason);
        });
        publisher.publishLeaderEpoch();
        return true;
    }

    /** Starts the leader epoch in the log, if this broker is to accept appends in it. */
    public static void prepareLog(PartitionLog log, PartitionLeadership leadership, Optional<RemoteLogRange> remote)
            throws IOException {
        if (leadership.isLeader()) {
            log.truncation().acceptGap();
        }
        if (leadership.isLeader() && !leadership.followsSource()) {
            RemoteLogAlignment.alignWithRemote(log, remote);
            // Elections compare the epoch of a leader that appended nothing, because it may have committed older
            // records.
            if (log.logEnd().offset() == 0
                    || leadership.registration().replicas().size() == 1) {
                log.beginLeaderEpochLazily(leadership.leaderEpoch());
            } else {
                log.beginLeaderEpoch(leadership.leaderEpoch());
            }
        }
    }

    boolean hasUnappliedEpoch() {
        return unapplied != null;
    }

    /** Returns whether a leader epoch that had failed has now started. */
    boolean retryUnappliedEpoch() {
        return unapplied != null && !state.down() && health.diskError().isEmpty() && apply(unapplied);
    }

    /** Removes the replica permanently. */
    public boolean retire(OperationError reason) {
        state.retire();
        partition.setFaulty(false);
        markDown(reason);
        return true;
    }

    void shutDown() {
        if (!state.down()) {
            markDown(new OperationError(
                    OperationError.Reason.SHUTTING_DOWN, "this broker is shutting down; retry shortly"));
        }
    }

    /** Takes the partition offline after an invariant violation, to prevent further harm. */
    OperationError goOffline(Throwable broken) {
        OperationError error = new OperationError(
                OperationError.Reason.STORAGE_ERROR,
                partition.topicPartition() + " is offline after an internal error (" + broken
                        + "); restart this broker and report the stack trace from its log");
        log.error("{}: marking the partition offline", partition.topicPartition(), broken);
        markDown(error);
        return error;
    }

    private void markDown(OperationError reason) {
        state.markDown(reason);
        partition.holds().onRetentionEnded();
        appends.failAll(reason);
        deletions.failAll(reason);
        publisher.publishClosed(reason);
    }
}

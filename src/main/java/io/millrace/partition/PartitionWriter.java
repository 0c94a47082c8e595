package io.millrace.partition;

import io.millrace.common.ActiveProducer;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.log.FlushTicket;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.FutureReplica;
import io.millrace.log.directory.LogMoves;
import io.millrace.partition.append.RestoreRules;
import io.millrace.partition.append.SourceAppends;
import io.millrace.partition.flush.FlushMember;
import io.millrace.partition.flush.FlushState;
import io.millrace.partition.flush.StorageHealth;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.AppendSource;
import io.millrace.partition.role.FollowerWriter;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.ReplicaRole;
import io.millrace.partition.role.ReplicaState;
import io.millrace.partition.waiting.Completion;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The mutable side of a hosted partition, used by its owner and the commands in its inbox.
 *
 * <p>Owned by the partition's context, and transferred between owners together with its parts: the {@link
 * ReplicaState}, the leader's {@link LeaderAppends} and {@link FollowerTracking}, the {@link FollowerWriter}, and the
 * {@link ProgressPublisher}. Commands address the part that they concern. This class passes the owner's duty cycles, ticks and flushes on
 * to the parts.
 */
public final class PartitionWriter implements FlushMember {

    private final HostedPartition partition;
    private final PartitionLog partitionLog;
    private final OwnerAssignment assignment = new OwnerAssignment();
    private final ReplicaState state;
    private final FlushState flushState;
    private final StorageHealth health;
    private final IsrWithdrawal withdrawal;
    private final LogCleanup cleanup;
    private final RestoreRules restore;
    private final LeaderAppends appends;
    private final RecordDeletions deletions;
    private final FollowerTracking followers;
    private final FollowerWriter followerWriter;
    private final SourceAppends sourceAppends;
    private final CorruptReplicaRepair repair;
    private final ProgressPublisher publisher;

    private final RoleChanges roles;

    PartitionWriter(HostedPartition partition, ReplicaState state, StorageHealth health) {
        this.partition = partition;
        this.partitionLog = partition.log();
        this.state = state;
        this.flushState = new FlushState(partitionLog);
        this.health = health;
        this.withdrawal = new IsrWithdrawal(partition, state, health);
        this.cleanup = new LogCleanup(partition, state, health);
        this.restore = new RestoreRules(partitionLog, state, flushState);
        this.appends = new LeaderAppends(partition, state, assignment, flushState, health, restore, this::goOffline);
        this.deletions = new RecordDeletions(partitionLog, state, assignment, cleanup);
        this.followers = new FollowerTracking(partition, state, assignment, appends);
        this.followerWriter = new FollowerWriter(partitionLog, flushState, health);
        this.sourceAppends = new SourceAppends(partition.log(), partition.traffic(), state, followerWriter);
        this.repair = new CorruptReplicaRepair(partitionLog, state, withdrawal, followerWriter);
        this.publisher = new ProgressPublisher(partition, state, assignment, followerWriter);
        this.roles = new RoleChanges(
                partition, state, assignment, health, appends, restore, deletions, followers, repair, publisher);
    }

    PartitionSnapshot initialSnapshot() throws IOException {
        return publisher.initialSnapshot();
    }

    HostedPartition partition() {
        return partition;
    }

    OwnerAssignment assignment() {
        return assignment;
    }

    @Override
    public FlushState flushState() {
        return flushState;
    }

    @Override
    public boolean isMoving() {
        return assignment.isMoving();
    }

    LeaderAppends appends() {
        return appends;
    }

    RestoreRules restore() {
        return restore;
    }

    FollowerTracking followers() {
        return followers;
    }

    public RoleChanges roles() {
        return roles;
    }

    LogCleanup cleanup() {
        return cleanup;
    }

    /** Called by each new owner. */
    void onAttached() {
        partitionLog.corruption().onSuspected(partition::activate);
        appends.endOldTransactions();
    }

    // ---- commands that concern several parts

    /** Returns the active producers, including those learned by replication. */
    Outcome<List<ActiveProducer>> activeProducers() {
        Optional<OperationError> down = state.clientError().filter(closed -> state.down());
        return down.isPresent()
                ? new Outcome.Refused<>(down.get())
                : Outcome.done(partitionLog.producers().activeProducers());
    }

    Outcome<Optional<ActiveProducer>> findProducer(long producerId) {
        Optional<OperationError> down = state.clientError().filter(closed -> state.down());
        try {
            return down.isPresent()
                    ? new Outcome.Refused<>(down.get())
                    : Outcome.done(partitionLog.producers().findProducer(producerId));
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.storageError("could not read the producer state", failure));
        }
    }

    /** Returns whether this broker leads in the epoch, and no other replica can be in the ISR or the ELR. */
    public boolean isLastEligibleReplica(int leaderEpoch) {
        return state.isServing()
                && state.leaderEpoch() == leaderEpoch
                && state.leader().electableFollowers().isEmpty()
                && state.leader().registration().elr().isEmpty();
    }

    boolean deleteRecords(long beforeOffset, int timeoutMs, Promise<Outcome<Long>> result) {
        Optional<OperationError> readOnly = state.leadership().readOnlyError();
        if (readOnly.isPresent()) {
            return result.tryComplete(new Outcome.Refused<>(readOnly.get()));
        }
        deletions.delete(beforeOffset, timeoutMs, result);
        return true;
    }

    /**
     * Called when the log start offset has advanced. If the disk is low on space, deletes the segments below it without
     * waiting for the next retention check.
     */
    void onLogStartAdvanced() {
        if (partitionLog.isLowOnDiskSpace()) {
            cleanup.applyRetention();
        }
        publishProgress();
    }

    /** Switches to a future replica in another log directory. The result is false if too much remains to be copied. */
    Outcome<Boolean> promoteFutureReplica(LogMoves moves, FutureReplica copy) {
        if (state.retired()) {
            return Outcome.refused(
                    OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    partition.topicPartition() + " is no longer hosted on this broker");
        }
        try {
            return Outcome.done(moves.finish(copy));
        } catch (IOException failure) {
            return new Outcome.Refused<>(health.storageError("could not move to " + copy.target(), failure));
        } catch (RuntimeException | Error broken) {
            return new Outcome.Refused<>(goOffline(broken));
        }
    }

    /** Returns whether this partition is permanently removed, so that its owner can drop it. */
    boolean retired() {
        return state.retired();
    }

    /** See {@link RoleChanges#goOffline}. */
    OperationError goOffline(Throwable broken) {
        return roles.goOffline(broken);
    }

    // ---- replication

    /**
     * As a follower, applies the leader's fetch response. The result is false if it is for another leader epoch or log
     * end offset.
     */
    Outcome<Boolean> applyLeaderFetch(LeaderFetchResult result) {
        if (state.down() || !(state.role() instanceof ReplicaRole.Follower follows)) {
            return Outcome.done(false);
        }
        if (result instanceof LeaderFetchResult.Records records
                && follows.state().hasUnverifiableTail(records.point().lastFetchedEpoch(), records.logStartOffset())) {
            return applyLeaderFetch(new LeaderFetchResult.OutOfRange(
                    records.point(), records.logStartOffset(), records.logStartOffset()));
        }
        Optional<OperationError> conflict = state.truncationGuard()
                .check(
                        state.leadership(),
                        result,
                        followerWriter.retainedEnd(follows.state(), result),
                        state.highWatermark());
        if (conflict.isPresent()) {
            return new Outcome.Refused<>(conflict.get());
        }
        Outcome<Boolean> applied = followerWriter.apply(follows.state(), result);
        // A response that failed may have been applied in part.
        if (!(applied instanceof Outcome.Done<Boolean> done) || done.value()) {
            state.truncationGuard().reset();
            appends.onLeaderFetchApplied(result);
        }
        return applied;
    }

    /** As the leader, returns the log end to fetch from at the append source. Empty if there is none. */
    Optional<FetchPoint> sourceFetchPoint() {
        return sourceAppends.fetchPoint();
    }

    /**
     * As the leader, applies the append source's fetch response. The result is false if it is for
     * another leader epoch or log end offset.
     */
    Outcome<Boolean> appendFromSource(AppendSource source, LeaderFetchResult response) {
        return sourceAppends.apply(source, response, assignment.owner().nowMs());
    }

    /**
     * Periodically checks whether the disk has recovered and the log is still busy. A leader also checks for lagging
     * and unresponsive followers.
     */
    void onReplicaTick() {
        if (!state.down() && health.probeRecovery(assignment.owner().nowMs())) {
            publishProgress();
        }
        if (roles.retryUnappliedEpoch()) {
            publishProgress();
        }
        appends.failIfIsolated();
        withdrawal.check(assignment.owner());
        if (!state.down() && repair.onTick(assignment.owner())) {
            appends.onTruncated(partitionLog.logEnd().offset());
            publishProgress();
        }
        if (followers.onTick()) {
            publishProgress();
        }
        followers.maybeProposeIsr();
        partition.setFaulty(!state.retired()
                && (!followerWriter.canAcknowledge()
                        || state.truncationGuard().conflict().isPresent()));
        cleanup.releaseIdleResources();
    }

    /**
     * Returns whether {@link #onReplicaTick}, {@link #expire} and {@link #flushDue} have nothing to do until the next command, however
     * much time passes. The owner then stops calling them, so all work that they do must have a condition here.
     */
    boolean isIdle() {
        if (!flushState.isClean() || hasDeadlines() || !withdrawal.isIdle()) {
            return false;
        }
        return state.down() || (!roles.hasUnappliedEpoch() && repair.isIdle() && followers.isIdle());
    }

    /**
     * Checks that the log's files still exist, and releases what only a recently written log needs. Returns false if the owner has no
     * time left for that in this tick.
     */
    boolean runPeriodicCheck() {
        if (state.down()) {
            return true;
        }
        partitionLog.components().releaseColdTail();
        return repair.checkFiles(assignment.owner());
    }

    void onWithdrawn() {
        withdrawal.onResponse();
    }

    // ---- progress and flushes

    /** After a drain or a flush, advances the high watermark, publishes the new state, and wakes waiting requests. */
    void publishProgress() {
        partition.markChanged();
        if (state.down()) {
            return;
        }
        try {
            if (state.role() instanceof ReplicaRole.Leader leading
                    && leading.state()
                            .onLocalProgress(
                                    publisher.acknowledgedEnd(),
                                    partitionLog.logEnd().offset(),
                                    assignment.owner().nowMs())) {
                appends.acknowledge();
            }
            appends.failIfBelowMinIsr();
            publisher.publish();
            if (partitionLog.durableLogStart() < partitionLog.logStartOffset()) {
                assignment.owner().logStartCheckpointer().add(partition);
            }
            deletions.onProgress();
        } catch (IOException failure) {
            health.writeFailed(failure);
        } catch (RuntimeException | Error broken) {
            goOffline(broken);
        }
    }

    /** Starts a flush of everything appended; empty when this partition had to go offline instead. */
    @Override
    public Optional<FlushTicket> beginFlush() {
        try {
            return Optional.of(flushState.begin());
        } catch (RuntimeException | Error broken) {
            flushState.abandon();
            goOffline(broken);
            return Optional.empty();
        }
    }

    @Override
    public void onFlushed(FlushTicket ticket, @Nullable Exception failure, long nowNanos) {
        if (failure == null || !partitionLog.isCurrent(ticket)) {
            flushState.onFlushed();
            health.onFsyncSuccess();
            if (!state.retired()) {
                partitionLog.onFlushed(ticket);
                publishProgress();
            }
            return;
        }
        flushState.onFailed(nowNanos);
        OperationError error = health.fsyncFailed(failure);
        if (state.isServing()) {
            appends.failAll(error);
        }
    }

    @Override
    public boolean isReplicated() {
        return !state.leadership().isSoleReplica();
    }

    /** Returns whether a producer, a consumer or the leader is waiting for unflushed data. */
    @Override
    public boolean flushAwaited() {
        return appends.hasPending()
                || flushState.flushRequested()
                || partition.pendingFetches().hasWaiters()
                || ((state.role() instanceof ReplicaRole.Follower || state.followsSource())
                        && partitionLog.acknowledgesAfterFlush());
    }

    boolean flushDue(long nowNanos) {
        return flushState.isDue(nowNanos, flushAwaited());
    }

    /** Returns whether there are deadlines for which {@link #expire} must be called. */
    boolean hasDeadlines() {
        return appends.hasPending() || deletions.waiting();
    }

    /** Times out the expired appends and deletions and returns the earliest remaining deadline. */
    OptionalLong expire(long nowNanos) {
        OptionalLong append = appends.expire(nowNanos);
        OptionalLong deletion = deletions.expire(nowNanos);
        boolean deletionFirst =
                deletion.isPresent() && (append.isEmpty() || deletion.getAsLong() - append.getAsLong() < 0);
        return deletionFirst ? deletion : append;
    }

    void deliverToFetcher(Completion completion) {
        assignment.owner().fetcherNotifications().addResult(completion);
    }

    void deliver(Completion completion) {
        assignment.owner().completions().add(completion);
    }
}

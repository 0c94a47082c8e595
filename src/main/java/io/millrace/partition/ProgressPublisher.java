package io.millrace.partition;

import io.millrace.common.OperationError;
import io.millrace.log.LogPosition;
import io.millrace.log.PartitionLog;
import io.millrace.partition.role.FollowerPosition;
import io.millrace.partition.role.FollowerWriter;
import io.millrace.partition.role.ReplicaRole;
import io.millrace.partition.role.ReplicaState;
import io.millrace.partition.waiting.PartitionSnapshot;
import java.io.IOException;

/**
 * Publishes a partition's progress, derived from its log and replica state, to readers, the replica fetcher and waiting
 * fetches. Owned by the partition's context.
 *
 * <p>Invariant: the published high watermark is that of the current role, and moves backward only when a follower
 * truncates below it.
 */
final class ProgressPublisher {
    private final HostedPartition partition;
    private final PartitionLog log;
    private final ReplicaState state;
    private final OwnerAssignment assignment;
    private final FollowerWriter followerWriter;

    ProgressPublisher(
            HostedPartition partition, ReplicaState state, OwnerAssignment assignment, FollowerWriter followerWriter) {
        this.partition = partition;
        this.log = partition.log();
        this.state = state;
        this.assignment = assignment;
        this.followerWriter = followerWriter;
    }

    PartitionSnapshot initialSnapshot() throws IOException {
        log.onHighWatermark(state.highWatermark());
        LogPosition flushed = log.flushedEnd();
        return snapshotAt(
                state.highWatermark() == flushed.offset()
                        ? flushed
                        : log.locate(state.highWatermark()).orElse(flushed));
    }

    private PartitionSnapshot snapshotAt(LogPosition highWatermark) {
        LogPosition lastStable = log.firstUnstable()
                .filter(unstable -> unstable.offset() < highWatermark.offset())
                .orElse(highWatermark);
        return new PartitionSnapshot(
                state.leaderEpoch(),
                state.role().epochStartOffset(),
                log.logStartOffset(),
                highWatermark,
                lastStable,
                log.logEnd(),
                state.clientError());
    }

    /** Publishes the current log offsets and high watermark, and wakes waiting fetches. */
    void publish() throws IOException {
        log.onHighWatermark(state.highWatermark());
        PartitionSnapshot before = partition.snapshot();
        PartitionSnapshot after = snapshotAt(position(state.highWatermark(), before, log.flushedEnd(), log.logEnd()));
        if (!after.equals(before)) {
            partition.publish(after);
            log.setHighWatermark(after.highWatermark().offset());
            partition.pendingFetches().wake(before, after, assignment.owner().completions());
        }
        publishFollowerPosition();
    }

    /**
     * Finds the position of the high watermark. If there are no remote replicas, it is one of three known positions.
     */
    private LogPosition position(long offset, PartitionSnapshot before, LogPosition flushed, LogPosition end)
            throws IOException {
        if (offset == end.offset()) {
            return end;
        }
        if (offset == flushed.offset()) {
            return flushed;
        }
        if (offset == before.highWatermark().offset()) {
            return before.highWatermark();
        }
        return log.locate(offset).orElse(before.highWatermark());
    }

    /** Publishes a new leader epoch. Every waiting fetch must read again. */
    void publishLeaderEpoch() {
        log.setFullyReplicatedOffset(0); // Until the replicas have reported in the new epoch.
        // The epoch may have begun by restarting the log after its remote records.
        LogPosition end = log.logEnd();
        publishAndWakeAll(snapshotAt(
                state.highWatermark() == end.offset()
                        ? end
                        : partition.snapshot().highWatermark()));
    }

    void publishClosed(OperationError reason) {
        publishAndWakeAll(partition.snapshot().withError(reason));
    }

    private void publishAndWakeAll(PartitionSnapshot next) {
        partition.publish(next);
        partition.pendingFetches().wakeAll(assignment.owner().completions());
        publishFollowerPosition();
    }

    private void publishFollowerPosition() {
        FollowerPosition now = followerPosition();
        if (!now.equals(partition.followerPosition())) {
            partition.publish(now);
            FollowerListener fetchers = assignment.owner().ports().followers();
            assignment.owner().fetcherNotifications().addPositionChange(() -> fetchers.onPositionChanged(partition));
        }
    }

    private FollowerPosition followerPosition() {
        if (state.down() || !(state.role() instanceof ReplicaRole.Follower follows)) {
            return FollowerPosition.NONE;
        }
        // A repair waits for a response. The leader of an idle partition sends one only to update the high watermark.
        boolean awaitsLeader = !follows.state().hasLeaderResponded()
                && log.corruption().first().isPresent();
        boolean acknowledges = followerWriter.canAcknowledge();
        if (acknowledges) {
            follows.state().onAcknowledged();
        }
        return new FollowerPosition(
                follows.leader(),
                follows.state().fetchPoint(followerWriter.lastEpoch()),
                acknowledges ? acknowledgedEnd() : FollowerPosition.NO_ACK,
                awaitsLeader ? -1 : state.highWatermark(),
                log.durableLogStart());
    }

    /**
     * Returns the end offset that this replica acknowledges, as leader or follower: the flushed end, or the log end
     * without flush.before.ack.
     */
    long acknowledgedEnd() {
        return log.acknowledgesAfterFlush()
                ? log.flushedEnd().offset()
                : log.logEnd().offset();
    }
}

package io.millrace.partition.append;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.metrics.Traffic;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.replica.FollowerState;
import io.millrace.partition.role.AppendSource;
import io.millrace.partition.role.FollowerWriter;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.ReplicaState;
import java.util.Optional;

/**
 * Handles appends from an {@link AppendSource} on the leader. The replica acts as a follower of the source and as the
 * leader of its own followers. Owned by the partition's context.
 *
 * <p>Invariant: the offsets and leader epochs in the log are those of the source.
 */
public final class SourceAppends {
    private final PartitionLog log;
    private final Traffic traffic;
    private final ReplicaState state;
    private final FollowerWriter followerWriter;

    /** The source's tombstone watermark when this log was last empty. */
    private long watermarkAtCopyStart;

    public SourceAppends(PartitionLog log, Traffic traffic, ReplicaState state, FollowerWriter followerWriter) {
        this.log = log;
        this.traffic = traffic;
        this.state = state;
        this.followerWriter = followerWriter;
    }

    /** Returns the log end to send in the next fetch from the source, or empty if this replica does not follow one. */
    public Optional<FetchPoint> fetchPoint() {
        return state.followsSource()
                ? Optional.of(asFollower(state.highWatermark()).fetchPoint(followerWriter.lastEpoch()))
                : Optional.empty();
    }

    /** Applies the source's fetch response. The result is false if it is for another leader epoch or log end offset. */
    public Outcome<Boolean> apply(AppendSource source, LeaderFetchResult response, long nowMs) {
        if (!state.followsSource()) {
            return Outcome.done(false);
        }
        FollowerState asFollower = asFollower(state.highWatermark());
        if (holdsState()
                && response instanceof LeaderFetchResult.OutOfRange range
                && log.logEnd().offset() > log.logStartOffset()) {
            return Outcome.refused(
                    OperationError.Reason.OFFSET_OUT_OF_RANGE,
                    ("%s ends at offset %s, but the source has offsets %s to %s. Following it would discard the state in"
                                    + " this topic. Promote the topic, or delete it to mirror it again.")
                            .formatted(
                                    log.topicPartition(),
                                    log.logEnd().offset(),
                                    range.logStartOffset(),
                                    range.logEndOffset()));
        }
        if (response instanceof LeaderFetchResult.Diverging diverging
                && diverging.point().equals(asFollower.fetchPoint(followerWriter.lastEpoch()))) {
            long truncationOffset = followerWriter.truncationOffset(asFollower, diverging);
            Optional<OperationError> error = truncationOffset < log.logEnd().offset()
                    ? source.beforeTruncation(log, truncationOffset)
                    : Optional.empty();
            if (error.isPresent()) {
                return new Outcome.Refused<>(error.get());
            }
            asFollower = asFollower(truncationOffset);
        }
        long endBefore = log.logEnd().offset();
        Outcome<Boolean> applied;
        if (response instanceof LeaderFetchResult.Records records && mayMissTombstones(asFollower, records)) {
            applied = followerWriter.discard(asFollower, records);
            if (applied instanceof Outcome.Done<Boolean>) {
                watermarkAtCopyStart = records.tombstoneWatermark();
            }
        } else {
            asFollower.onCopyStarted(watermarkAtCopyStart);
            applied = followerWriter.apply(asFollower, withLocalOffsets(response));
        }
        long added = log.logEnd().offset() - endBefore;
        if (response instanceof LeaderFetchResult.Records && added > 0) {
            traffic.appended(added, response.sizeBytes());
        }
        if (asFollower.highWatermark() != state.highWatermark()) {
            state.restart(asFollower.highWatermark(), nowMs);
        }
        state.leader().onDeleted(log.logStartOffset());
        return applied;
    }

    /** A lower watermark counts too: it is from another replica of the source, which has removed other records. */
    private boolean mayMissTombstones(FollowerState asFollower, LeaderFetchResult.Records response) {
        long watermark = response.tombstoneWatermark();
        return watermark != watermarkAtCopyStart
                && asFollower.fetchOffset() < Math.max(watermark, watermarkAtCopyStart)
                && asFollower.acceptsResponse(response.point(), followerWriter.lastEpoch());
    }

    /** Returns this replica's state as a follower of the source, with the given high watermark. */
    private FollowerState asFollower(long committed) {
        long end = log.logEnd().offset();
        return new FollowerState(state.leaderEpoch(), Math.min(Math.min(committed, state.highWatermark()), end), end);
    }

    private boolean holdsState() {
        return InternalTopics.isReplayed(log.topicPartition().topic());
    }

    /**
     * Drops the source's high watermark: records are committed here only once this cluster's replicas have them. Coordinator state
     * also stays when the source deletes it.
     */
    private LeaderFetchResult withLocalOffsets(LeaderFetchResult response) {
        return response instanceof LeaderFetchResult.Records records
                ? new LeaderFetchResult.Records(
                        records.point(),
                        0,
                        holdsState() ? log.logStartOffset() : records.logStartOffset(),
                        records.records(),
                        records.tombstoneWatermark())
                : response;
    }
}

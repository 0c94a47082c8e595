package io.millrace.partition;

import io.millrace.common.EmbeddedMessage;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.metrics.Traffic;
import io.millrace.log.PartitionLog;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.replica.FollowerState;
import io.millrace.partition.role.FollowerWriter;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.role.ReplicaState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the source cluster's log into a mirror partition that this broker leads. The replica acts as a follower of
 * the source and as the leader of its own followers. Owned by the partition's context.
 *
 * <p>Invariant: the offsets and leader epochs in the log are those of the source.
 */
final class MirrorWriter {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorWriter.class);

    /** The name prefix of files that hold records that only this cluster had. */
    private static final String UNMIRRORED = "unmirrored";

    private final PartitionLog log;
    private final Traffic traffic;
    private final ReplicaState state;
    private final FollowerWriter followerWriter;

    MirrorWriter(HostedPartition partition, ReplicaState state, FollowerWriter followerWriter) {
        this.log = partition.log();
        this.traffic = partition.traffic();
        this.state = state;
        this.followerWriter = followerWriter;
    }

    /**
     * Returns the log end to send in the next fetch from the source, or empty if this broker is not mirroring the
     * partition.
     */
    Optional<FetchPoint> fetchPoint() {
        return state.mirroring()
                ? Optional.of(asFollower(state.highWatermark()).fetchPoint(followerWriter.lastEpoch()))
                : Optional.empty();
    }

    /** Applies the source's fetch response. The result is false if it is for another leader epoch or log end offset. */
    Outcome<Boolean> apply(LeaderFetchResult answer, long nowMs) {
        if (!state.mirroring()) {
            return Outcome.done(false);
        }
        FollowerState asFollower = asFollower(state.highWatermark());
        if (answer instanceof LeaderFetchResult.Diverging diverging
                && diverging.point().equals(asFollower.fetchPoint(followerWriter.lastEpoch()))) {
            long cut = followerWriter.truncationOffset(asFollower, diverging);
            Optional<OperationError> unkept = saveDivergentTail(cut);
            if (unkept.isPresent()) {
                return new Outcome.Refused<>(unkept.get());
            }
            asFollower = asFollower(cut);
        }
        long endBefore = log.logEnd().offset();
        Outcome<Boolean> applied = followerWriter.apply(asFollower, withLocalHighWatermark(answer));
        long added = log.logEnd().offset() - endBefore;
        if (answer instanceof LeaderFetchResult.Records && added > 0) {
            traffic.appended(added, answer.sizeBytes());
        }
        if (asFollower.highWatermark() != state.highWatermark()) {
            state.restart(asFollower.highWatermark(), nowMs);
        }
        state.leader().onDeleted(log.logStartOffset());
        return applied;
    }

    /**
     * Saves the records that the source never had to a file before they are truncated, because only this cluster has
     * them.
     */
    private Optional<OperationError> saveDivergentTail(long cut) {
        long end = log.logEnd().offset();
        if (cut >= end) {
            return Optional.empty();
        }
        try {
            Path kept = log.backUpFrom(Math.max(cut, log.logStartOffset()), UNMIRRORED);
            LOG.warn(
                    "{}: offsets {} to {} diverge from the source cluster; saved them to {} and truncating the log",
                    log.topicPartition(),
                    cut,
                    end - 1,
                    kept);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(new OperationError(
                    OperationError.Reason.STORAGE_ERROR,
                    log.topicPartition() + " diverges from the source cluster at offset " + cut
                            + ", and the diverging records could not be saved to a file: "
                            + EmbeddedMessage.asSentence(failed.getMessage())));
        }
    }

    /** Returns this replica's state as a follower of the source, with the given high watermark. */
    private FollowerState asFollower(long committed) {
        long end = log.logEnd().offset();
        return new FollowerState(state.leaderEpoch(), Math.min(Math.min(committed, state.highWatermark()), end), end);
    }

    /** Drops the source's high watermark: records are committed here only once this cluster's replicas have them. */
    private static LeaderFetchResult withLocalHighWatermark(LeaderFetchResult answer) {
        return answer instanceof LeaderFetchResult.Records records
                ? new LeaderFetchResult.Records(records.point(), 0, records.logStartOffset(), records.records())
                : answer;
    }
}

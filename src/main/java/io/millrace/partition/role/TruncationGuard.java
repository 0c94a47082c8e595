package io.millrace.partition.role;

import io.millrace.common.OperationError;
import io.millrace.log.PartitionLog;
import io.millrace.log.recovery.TruncatedTails;
import io.millrace.partition.replica.FetchPoint;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a follower's committed records from a leader that does not have them. Unless the metadata records an unclean election, the
 * leader has lost data without anyone noticing, and this log may be the only copy.
 *
 * <p>Owned by the partition's context; any thread may call {@link #conflict}.
 */
public final class TruncationGuard {
    private static final Logger log = LoggerFactory.getLogger(TruncationGuard.class);

    private final PartitionLog partitionLog;
    private volatile @Nullable String conflict;

    public TruncationGuard(PartitionLog partitionLog) {
        this.partitionLog = partitionLog;
    }

    /** Describes why this replica has stopped following its leader, and what to do; empty if it has not. */
    public Optional<String> conflict() {
        return Optional.ofNullable(conflict);
    }

    /** Called when replication resumes, or a leader epoch begins whose leader may have the records. */
    public void reset() {
        conflict = null;
    }

    /**
     * Returns an error if a response must not be applied. If it may remove committed records, saves them to a file first.
     *
     * @param offset where the response would truncate the log
     */
    public Optional<OperationError> check(
            PartitionLeadership leadership, LeaderFetchResult response, long offset, long highWatermark) {
        long first = Math.max(offset, partitionLog.logStartOffset());
        if (first >= highWatermark) {
            return Optional.empty();
        }
        // Compaction can remove a whole epoch from the leader. The follower then fetches records again, and loses none.
        boolean leaderLacksRecords = !(response instanceof LeaderFetchResult.Diverging diverging)
                || diverging.endOffsetExclusive() < highWatermark;
        if (leaderLacksRecords
                && !leadership.mayLoseRecordsOf(partitionLog.epochOf(first).orElse(FetchPoint.NO_EPOCH))) {
            String description =
                    ("The leader of %s, broker %s, does not have the committed offsets %s to %s, although it was elected cleanly."
                                    + " Broker %s keeps its log and has stopped replicating. Copy %s, and see 'A leader without committed records' in docs/reference/cluster.md")
                            .formatted(
                                    partitionLog.topicPartition(),
                                    leadership.leader(),
                                    first,
                                    highWatermark - 1,
                                    leadership.nodeId(),
                                    partitionLog.directory());
            conflict = description;
            return Optional.of(new OperationError(OperationError.Reason.OFFSET_OUT_OF_RANGE, description));
        }
        keepTail(leadership.leaderEpoch(), first, highWatermark);
        return Optional.empty();
    }

    private void keepTail(int leaderEpoch, long first, long highWatermark) {
        String outcome;
        try {
            outcome = "They are kept for " + TruncatedTails.RETENTION.toDays() + " days in "
                    + TruncatedTails.save(partitionLog, leaderEpoch, first);
        } catch (IOException failure) {
            outcome = "They could not be saved to a file: " + failure.getMessage();
        }
        log.warn(
                "{} epoch {}: truncating the committed offsets {} to {}, because the leader's log differs after an unclean leader election or compaction. {}",
                partitionLog.topicPartition(),
                leaderEpoch,
                first,
                highWatermark - 1,
                outcome);
    }
}

package io.millrace.partition.role;

import io.millrace.metadata.PartitionRegistration;
import io.millrace.partition.replica.FetchPoint;

/**
 * A follower's state, as needed by the replica fetcher. Immutable; the owner publishes a new one on each change.
 *
 * @param leader the broker to fetch from, or {@link PartitionRegistration#NO_LEADER} to fetch nothing
 * @param point the end of the follower's log, as sent in the fetch request
 * @param acknowledgedEnd the end offset that the leader may count as replicated, which is the flushed end if the topic
 *     requires it; {@link #NO_ACK} while the disk rejects writes or the log is corrupt
 * @param logStart the log start offset that this replica would have as leader, even after a crash
 */
public record FollowerPosition(int leader, FetchPoint point, long acknowledgedEnd, long highWatermark, long logStart) {
    /** Acknowledges nothing, so that a replica with a failing disk is never considered in sync. */
    public static final long NO_ACK = -1;

    /** The state of a replica that is not following a leader. */
    public static final FollowerPosition NONE =
            new FollowerPosition(PartitionRegistration.NO_LEADER, new FetchPoint(0, 0, FetchPoint.NO_EPOCH), 0, 0, 0);

    public boolean following() {
        return leader != PartitionRegistration.NO_LEADER;
    }

    /** Returns whether some records can be acknowledged only after a flush. */
    public boolean flushing() {
        return acknowledgedEnd < point.fetchOffset();
    }
}

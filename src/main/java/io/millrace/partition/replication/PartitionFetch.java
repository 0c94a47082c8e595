package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.partition.replica.FetchPoint;
import io.millrace.partition.role.FollowerPosition;

/**
 * A follower's position in one partition, as sent to the leader. Immutable.
 *
 * @param point the fetch position; a leader epoch of {@link #NOT_FOLLOWING} removes the partition from the session
 * @param acknowledgedEnd the end offset that the follower acknowledges
 * @param highWatermark the follower's high watermark
 * @param logStart the log start offset that the follower would have as leader
 * @param wantsRecords whether this starts a new fetch; otherwise it is only an acknowledgement, and any parked fetch is
 *     unchanged
 */
record PartitionFetch(
        PartitionId key,
        FetchPoint point,
        long acknowledgedEnd,
        long highWatermark,
        long logStart,
        boolean wantsRecords) {
    static final int NOT_FOLLOWING = -1;

    static PartitionFetch at(PartitionId key, FollowerPosition position, boolean wantsRecords) {
        return new PartitionFetch(
                key,
                position.point(),
                position.acknowledgedEnd(),
                position.highWatermark(),
                position.logStart(),
                wantsRecords);
    }

    static PartitionFetch removal(PartitionId key) {
        return new PartitionFetch(key, new FetchPoint(NOT_FOLLOWING, 0, FetchPoint.NO_EPOCH), 0, 0, 0, false);
    }

    int leaderEpoch() {
        return point.leaderEpoch();
    }

    long fetchOffset() {
        return point.fetchOffset();
    }

    boolean following() {
        return leaderEpoch() != NOT_FOLLOWING;
    }
}

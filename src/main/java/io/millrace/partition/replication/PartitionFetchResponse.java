package io.millrace.partition.replication;

import io.millrace.common.PartitionId;

import io.millrace.partition.role.LeaderFetchResult;
import java.util.Optional;

/**
 * The part of a fetch response for one partition. Immutable.
 *
 * @param heldByAll the offset that all replicas have reached, as defined by {@code PartitionLog}; {@link #NOT_SAID}
 *     from versions that do not report it
 * @param answer empty if the broker is not the partition's leader in the requested epoch
 */
record PartitionFetchResponse(PartitionId key, Optional<LeaderFetchResult> answer, long heldByAll) {
    static final long NOT_SAID = -1;

    /**
     * Returns whether this completes the parked fetch, so that the leader waits for the follower's next position. A
     * high watermark update leaves the fetch parked.
     */
    boolean endsWait() {
        return answer.isEmpty()
                || !(answer.get() instanceof LeaderFetchResult.Records records)
                || records.sizeBytes() > 0;
    }

    int sizeBytes() {
        return answer.map(LeaderFetchResult::sizeBytes).orElse(0);
    }
}

package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.partition.role.LeaderFetchResult;
import java.util.Optional;

/**
 * The part of a fetch response for one partition. Immutable.
 *
 * @param fullyReplicatedOffset the offset that all replicas have reached, as defined by {@code PartitionLog}
 * @param result empty if the broker is not the partition's leader in the requested epoch
 */
record PartitionFetchResponse(PartitionId key, Optional<LeaderFetchResult> result, long fullyReplicatedOffset) {
    /**
     * Returns whether this completes the parked fetch, so that the leader waits for the follower's next position. A
     * high watermark update leaves the fetch parked.
     */
    boolean completesFetch() {
        return result.isEmpty()
                || !(result.get() instanceof LeaderFetchResult.Records records)
                || records.sizeBytes() > 0;
    }

    int sizeBytes() {
        return result.map(LeaderFetchResult::sizeBytes).orElse(0);
    }
}

package io.millrace.feature.schedules.runtime;

import io.millrace.common.TopicPartition;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The published state of a schedule partition's replica. Immutable.
 *
 * @param isLoading whether the index has not yet caught up with the log, so that it may be incomplete
 * @param loadingSinceMs the monotonic time at which loading began
 * @param error why due records are waiting, or the index cannot be loaded
 * @param postponement why records that neither the target nor the DLQ accepts were recently postponed
 */
public record PartitionStatus(
        TopicPartition partition,
        boolean isLeader,
        boolean isLoading,
        long loadingSinceMs,
        long pending,
        OptionalLong nextDueMs,
        Optional<String> error,
        Optional<String> postponement) {
    /** Returns how long the first record has been due, or 0. */
    public long overdueMs(long nowMs) {
        return Math.max(0, nowMs - nextDueMs.orElse(nowMs));
    }
}

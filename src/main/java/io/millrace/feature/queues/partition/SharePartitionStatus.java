package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.KeyOrderingStats;
import io.millrace.feature.queues.coordinator.SharePartitionStats;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a share-partition on its leader. Immutable.
 *
 * @param lockLeftMs the remaining time of the oldest acquisition lock; 0 if there is none
 * @param clients the client names of the members that hold records, by member ID
 * @param ordering the look-ahead, if the group is ordered by key
 */
public record SharePartitionStatus(
        PartitionId partitionId,
        SharePartitionStats stats,
        long lockLeftMs,
        Map<String, String> clients,
        Optional<KeyOrderingStats> ordering) {}

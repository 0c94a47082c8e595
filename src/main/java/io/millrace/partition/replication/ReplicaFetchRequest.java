package io.millrace.partition.replication;

import java.util.List;

/**
 * One request in a replica fetch session. Immutable.
 *
 * @param brokerEpoch the follower's broker epoch (KIP-903)
 * @param sessionId the session that it belongs to; a session's first request has sequence 0
 * @param sequence incremented with each request
 * @param maxBytes the maximum record bytes in the response; 0 if the follower has no capacity, in which case the leader
 *     responds immediately without records
 * @param fetches the partitions whose position changed; all others keep their last position
 */
record ReplicaFetchRequest(
        int followerId,
        long brokerEpoch,
        long sessionId,
        int sequence,
        int maxBytes,
        int maxWaitMs,
        List<PartitionFetch> fetches) {}

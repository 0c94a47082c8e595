package io.millrace.feature.holds;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.PartitionId;
import java.util.Map;
import java.util.Set;

/** Asks a group's coordinator for the first offset that the group has not finished, in each of some partitions. Immutable. */
record GroupProgressRequest(String groupId, Set<PartitionId> partitions) {
    static final PeerRequest<GroupProgressRequest, Map<PartitionId, Long>> KIND =
            new PeerRequest<>("group-progress", WireFormat.SHORT_STRINGS) {};
}

package io.millrace.feature.queues.routing;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.PartitionId;
import java.util.List;

/** A request to redeliver records to a share group, for a partition led by another broker. Immutable. */
record ShareRedeliveryRpc(String groupId, PartitionId partitionId, List<Long> offsets, int times) {

    /** The response is the log start offset. */
    static final PeerRequest<ShareRedeliveryRpc, Long> KIND = new PeerRequest<>("http-share-reopen") {};
}

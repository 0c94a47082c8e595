package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import io.vertx.core.Future;

/** Routes offset lookups to the partition leaders. Thread-safe because it has no state of its own. */
public final class RoutedOffsets {
    private static final int TIMEOUT_MS = 10_000;

    private final OffsetService local;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;

    public RoutedOffsets(OffsetService local, ClusterView cluster, PeerCalls peers, int nodeId) {
        this.local = local;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return peers.serve(
                OffsetLookupRpc.KIND,
                call -> local.find(call.partition(), call.query()).map(outcome -> outcome.map(found -> found)));
    }

    /** Returns the offset, or -1 if there is none. */
    public Future<Outcome<Long>> find(PartitionRef partition, OffsetQuery query) {
        int leader =
                Leaders.orLocal(cluster.image(), nodeId, partition.topicId(), partition.topic(), partition.partition());
        return (leader == nodeId
                        ? local.find(partition, query)
                        : peers.call(leader, OffsetLookupRpc.KIND, new OffsetLookupRpc(partition, query), TIMEOUT_MS))
                .map(outcome -> outcome.map(found -> found.offset()));
    }
}

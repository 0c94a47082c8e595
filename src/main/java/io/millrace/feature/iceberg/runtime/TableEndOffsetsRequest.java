package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import java.util.Map;
import java.util.Set;

/**
 * The request for the end offsets of the tables that a broker coordinates. Its payload is the sender's node ID.
 * Stateless.
 */
final class TableEndOffsetsRequest {
    static final PeerRequest<Integer, Response> KIND = new PeerRequest<>("table-ends") {};

    private TableEndOffsetsRequest() {}

    /**
     * The response from one broker's coordinator shards. Immutable.
     *
     * @param shards the shards that responded
     * @param offsets the first offset that is not in the table, by topic and partition
     */
    record Response(Set<Integer> shards, Map<TopicId, Map<Integer, Long>> offsets) {}
}

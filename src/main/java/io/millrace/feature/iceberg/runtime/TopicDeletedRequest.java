package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.TopicId;
import java.util.Map;

/**
 * Notifies a table's coordinator of the end offsets of its deleted topic. Records that are not in the table by then are
 * permanently lost. Immutable.
 *
 * @param endOffsets the end offsets by partition
 */
record TopicDeletedRequest(String name, TopicId topic, Map<Integer, Long> endOffsets) {
    static final PeerRequest<TopicDeletedRequest, Boolean> KIND =
            new PeerRequest<>("table-topic-gone", WireFormat.SHORT_STRINGS) {};
}

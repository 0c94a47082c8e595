package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import io.millrace.http.cluster.RoutedProducers.LastBatch;
import java.util.List;

/** A search for one producer in partitions that are led by another broker. Immutable. */
record ProducerLookupRpc(TopicId topicId, String topic, List<Integer> partitions, long producerId) {
    static final PeerRequest<ProducerLookupRpc, List<LastBatch>> KIND = new PeerRequest<>("http-producer") {};
}

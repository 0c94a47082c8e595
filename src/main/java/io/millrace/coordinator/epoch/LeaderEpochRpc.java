package io.millrace.coordinator.epoch;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;

/** Encodes the RPC with which a leader checks that a replica follows it in a leader epoch. Stateless. */
final class LeaderEpochRpc {
    static final PeerRequest<PartitionEpoch, Boolean> KIND = new PeerRequest<>("term") {};

    private LeaderEpochRpc() {}

    /** A partition's leader epoch. Immutable. */
    record PartitionEpoch(TopicId topicId, int partition, int leaderEpoch) {}
}

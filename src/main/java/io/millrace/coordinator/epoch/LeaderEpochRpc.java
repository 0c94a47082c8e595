package io.millrace.coordinator.epoch;

import io.millrace.cluster.rpc.WireFormat;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Encodes the RPC with which a leader checks that a replica follows it in a leader epoch. Stateless. */
final class LeaderEpochRpc {
    static final PeerRequest<PartitionEpoch, Boolean> KIND =
            new PeerRequest<>("term") {};

    private LeaderEpochRpc() {}

    /** A partition's leader epoch. Immutable. */
    record PartitionEpoch(TopicId topicId, int partition, int leaderEpoch) {}


}

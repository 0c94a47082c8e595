package io.millrace.coordinator.epoch;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TopicId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Encodes the RPC with which a leader checks that a replica follows it in a leader epoch. Stateless. */
final class LeaderEpochRpc {
    static final PeerRequest<PartitionEpoch, Boolean> KIND =
            new PeerRequest<>("term", 1, new RequestCodec(), new ResponseCodec());

    private LeaderEpochRpc() {}

    /** A partition's leader epoch. Immutable. */
    record PartitionEpoch(TopicId topicId, int partition, int leaderEpoch) {}

    private static final class RequestCodec implements PeerCodec<PartitionEpoch> {
        @Override
        public void write(DataOutput out, PartitionEpoch term) throws IOException {
            out.writeLong(term.topicId().mostSignificantBits());
            out.writeLong(term.topicId().leastSignificantBits());
            out.writeInt(term.partition());
            out.writeInt(term.leaderEpoch());
        }

        @Override
        public PartitionEpoch read(DataInput in) throws IOException {
            return new PartitionEpoch(new TopicId(in.readLong(), in.readLong()), in.readInt(), in.readInt());
        }
    }

    private static final class ResponseCodec implements PeerCodec<Boolean> {
        @Override
        public void write(DataOutput out, Boolean follows) throws IOException {
            out.writeBoolean(follows);
        }

        @Override
        public Boolean read(DataInput in) throws IOException {
            return in.readBoolean();
        }
    }
}

package io.millrace.partition.epoch;

import io.millrace.common.TopicId;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Encodes the RPC with which a leader checks that a replica follows it in a leader epoch. Stateless. */
final class LeaderEpochRpc {
    static final PeerRequest<Term, Boolean> KIND = new PeerRequest<>("term", 1, new TermCodec(), new FollowsCodec());

    private LeaderEpochRpc() {}

    /** A partition's leader epoch. Immutable. */
    record Term(TopicId topicId, int partition, int leaderEpoch) {}

    private static final class TermCodec implements PeerCodec<Term> {
        @Override
        public void write(DataOutput out, Term term) throws IOException {
            out.writeLong(term.topicId().mostSignificantBits());
            out.writeLong(term.topicId().leastSignificantBits());
            out.writeInt(term.partition());
            out.writeInt(term.leaderEpoch());
        }

        @Override
        public Term read(DataInput in) throws IOException {
            return new Term(new TopicId(in.readLong(), in.readLong()), in.readInt(), in.readInt());
        }
    }

    private static final class FollowsCodec implements PeerCodec<Boolean> {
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

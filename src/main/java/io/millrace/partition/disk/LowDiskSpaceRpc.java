package io.millrace.partition.disk;

import io.millrace.common.PartitionId;

import io.millrace.common.TopicId;
import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The RPC with which a follower reports to a leader that its replicas are low on disk space.
 *
 * <pre>
 *  request:  node ID int32, count int32, then directory UTF, usable int64, min free int64, count int32, then topic ID 2 x int64,
 *            partition int32
 *  response: true
 * </pre>
 */
final class LowDiskSpaceRpc {
    static final PeerRequest<Shortage, Boolean> KIND =
            new PeerRequest<>("disk-shortage", 1, new QuestionCodec(), new AnswerCodec());

    private static final int MOST = 1_000_000;

    private LowDiskSpaceRpc() {}

    /** A broker's replicas that are low on disk space. Immutable. */
    record Shortage(int nodeId, List<Part> parts) {
        Shortage {
            parts = List.copyOf(parts);
        }
    }

    /** The replicas in one log directory. Immutable. */
    record Part(DiskHeadroom room, List<PartitionId> copies) {
        Part {
            copies = List.copyOf(copies);
        }
    }

    private static int count(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MOST) {
            throw new IOException("invalid count " + count + " in a low disk space report");
        }
        return count;
    }

    private static final class QuestionCodec implements PeerCodec<Shortage> {
        @Override
        public void write(DataOutput out, Shortage shortage) throws IOException {
            out.writeInt(shortage.nodeId());
            out.writeInt(shortage.parts().size());
            for (Part part : shortage.parts()) {
                out.writeUTF(part.room().place());
                out.writeLong(part.room().usableBytes());
                out.writeLong(part.room().minFreeBytes());
                out.writeInt(part.copies().size());
                for (PartitionId copy : part.copies()) {
                    out.writeLong(copy.topicId().mostSignificantBits());
                    out.writeLong(copy.topicId().leastSignificantBits());
                    out.writeInt(copy.partition());
                }
            }
        }

        @Override
        public Shortage read(DataInput in) throws IOException {
            int nodeId = in.readInt();
            List<Part> parts = new ArrayList<>();
            for (int left = count(in); left > 0; left--) {
                DiskHeadroom room = new DiskHeadroom(in.readUTF(), in.readLong(), in.readLong());
                List<PartitionId> copies = new ArrayList<>();
                for (int more = count(in); more > 0; more--) {
                    copies.add(new PartitionId(new TopicId(in.readLong(), in.readLong()), in.readInt()));
                }
                parts.add(new Part(room, copies));
            }
            return new Shortage(nodeId, parts);
        }
    }

    private static final class AnswerCodec implements PeerCodec<Boolean> {
        @Override
        public void write(DataOutput out, Boolean heard) throws IOException {
            out.writeBoolean(heard);
        }

        @Override
        public Boolean read(DataInput in) throws IOException {
            return in.readBoolean();
        }
    }
}

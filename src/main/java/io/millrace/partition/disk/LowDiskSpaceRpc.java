package io.millrace.partition.disk;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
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
    static final PeerRequest<LowSpaceReport, Boolean> KIND =
            new PeerRequest<>("disk-shortage", 1, new RequestCodec(), new ResponseCodec());

    private static final int MAX_ENTRIES = 1_000_000;

    private LowDiskSpaceRpc() {}

    /** A broker's replicas that are low on disk space. Immutable. */
    record LowSpaceReport(int nodeId, List<LogDirReport> logDirs) {
        LowSpaceReport {
            logDirs = List.copyOf(logDirs);
        }
    }

    /** The replicas in one log directory. Immutable. */
    record LogDirReport(DiskHeadroom headroom, List<PartitionId> replicas) {
        LogDirReport {
            replicas = List.copyOf(replicas);
        }
    }

    private static int count(DataInput in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MAX_ENTRIES) {
            throw new IOException("invalid count " + count + " in a low disk space report");
        }
        return count;
    }

    private static final class RequestCodec implements PeerCodec<LowSpaceReport> {
        @Override
        public void write(DataOutput out, LowSpaceReport shortage) throws IOException {
            out.writeInt(shortage.nodeId());
            out.writeInt(shortage.logDirs().size());
            for (LogDirReport part : shortage.logDirs()) {
                out.writeUTF(part.headroom().location());
                out.writeLong(part.headroom().usableBytes());
                out.writeLong(part.headroom().minFreeBytes());
                out.writeInt(part.replicas().size());
                for (PartitionId copy : part.replicas()) {
                    out.writeLong(copy.topicId().mostSignificantBits());
                    out.writeLong(copy.topicId().leastSignificantBits());
                    out.writeInt(copy.partition());
                }
            }
        }

        @Override
        public LowSpaceReport read(DataInput in) throws IOException {
            int nodeId = in.readInt();
            List<LogDirReport> parts = new ArrayList<>();
            for (int left = count(in); left > 0; left--) {
                DiskHeadroom room = new DiskHeadroom(in.readUTF(), in.readLong(), in.readLong());
                List<PartitionId> copies = new ArrayList<>();
                for (int more = count(in); more > 0; more--) {
                    copies.add(new PartitionId(new TopicId(in.readLong(), in.readLong()), in.readInt()));
                }
                parts.add(new LogDirReport(room, copies));
            }
            return new LowSpaceReport(nodeId, parts);
        }
    }

    private static final class ResponseCodec implements PeerCodec<Boolean> {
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

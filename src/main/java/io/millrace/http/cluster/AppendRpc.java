package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A produce request for partitions led by another broker. Immutable. */
record AppendRpc(short acks, int timeoutMs, List<AppendCommand> commands) {
    /** For HTTP clients. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> KIND = kind("http-append");

    /** For internal writes, which are allowed even if the HTTP API is read-only. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> INTERNAL_KIND = kind("node-append");

    /** For the audit log, whose topic rejects all other writers. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> AUDIT_KIND = kind("audit-append");

    private static PeerRequest<AppendRpc, List<Outcome<AppendReply>>> kind(String name) {
        return new PeerRequest<>(
                name, 1, new RequestCodec(), PeerFields.listOf(PeerFields.outcomeOf(new ReplyCodec())));
    }

    private static final class RequestCodec implements PeerCodec<AppendRpc> {
        private static final PeerCodec<AppendCommand> COMMAND = new CommandCodec();

        @Override
        public void write(DataOutput out, AppendRpc call) throws IOException {
            out.writeShort(call.acks());
            out.writeInt(call.timeoutMs());
            PeerFields.writeList(out, call.commands(), COMMAND);
        }

        @Override
        public AppendRpc read(DataInput in) throws IOException {
            return new AppendRpc(in.readShort(), in.readInt(), PeerFields.readList(in, COMMAND));
        }
    }

    private static final class CommandCodec implements PeerCodec<AppendCommand> {
        @Override
        public void write(DataOutput out, AppendCommand command) throws IOException {
            PeerFields.writeTopicId(out, command.topicId());
            PeerFields.writeText(out, command.topic());
            out.writeInt(command.partition());
            PeerFields.writeBytes(out, command.records());
        }

        @Override
        public AppendCommand read(DataInput in) throws IOException {
            return new AppendCommand(
                    PeerFields.readTopicId(in),
                    PeerFields.readText(in),
                    in.readInt(),
                    ByteBuffer.wrap(PeerFields.readBytes(in)));
        }
    }

    private static final class ReplyCodec implements PeerCodec<AppendReply> {
        @Override
        public void write(DataOutput out, AppendReply reply) throws IOException {
            out.writeLong(reply.baseOffset());
            out.writeLong(reply.logAppendTimeMs());
            out.writeLong(reply.logStartOffset());
        }

        @Override
        public AppendReply read(DataInput in) throws IOException {
            return new AppendReply(in.readLong(), in.readLong(), in.readLong());
        }
    }
}

package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.TimestampOffset;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** An offset lookup for a partition led by another broker. Immutable. */
record OffsetLookupRpc(PartitionRef partition, OffsetQuery query) {
    static final PeerRequest<OffsetLookupRpc, TimestampOffset> KIND =
            new PeerRequest<>("http-offset", 1, new RequestCodec(), new ResponseCodec());

    private static final byte EARLIEST = 0;
    private static final byte LATEST = 1;
    private static final byte MAX_TIMESTAMP = 2;
    private static final byte AT_TIMESTAMP = 3;
    private static final byte READABLE = 4;

    /** Brokers before 0.4 reject it. */
    private static final byte EARLIEST_LOCAL = 5;

    private static final class RequestCodec implements PeerCodec<OffsetLookupRpc> {
        @Override
        public void write(DataOutput out, OffsetLookupRpc call) throws IOException {
            PeerFields.writeTopicId(out, call.partition().topicId());
            PeerFields.writeText(out, call.partition().topic());
            out.writeInt(call.partition().partition());
            OffsetQuery query = call.query();
            if (query instanceof OffsetQuery.Latest latest) {
                out.writeByte(LATEST);
                out.writeBoolean(latest.isolation() == FetchIsolation.LAST_STABLE_OFFSET);
            } else if (query instanceof OffsetQuery.AtTimestamp at) {
                out.writeByte(AT_TIMESTAMP);
                out.writeBoolean(at.isolation() == FetchIsolation.LAST_STABLE_OFFSET);
                out.writeLong(at.timestampMs());
            } else if (query instanceof OffsetQuery.MaxTimestamp max) {
                out.writeByte(MAX_TIMESTAMP);
                out.writeBoolean(max.isolation() == FetchIsolation.LAST_STABLE_OFFSET);
            } else if (query instanceof OffsetQuery.EarliestReadable readable) {
                out.writeByte(READABLE);
                out.writeLong(readable.fromOffset());
            } else if (query instanceof OffsetQuery.EarliestLocal) {
                out.writeByte(EARLIEST_LOCAL);
            } else if (query instanceof OffsetQuery.Earliest) {
                out.writeByte(EARLIEST);
            } else {
                throw new IOException(query + " cannot be sent to another broker");
            }
        }

        @Override
        public OffsetLookupRpc read(DataInput in) throws IOException {
            PartitionRef partition =
                    new PartitionRef(PeerFields.readTopicId(in), PeerFields.readText(in), in.readInt(), -1);
            byte kind = in.readByte();
            OffsetQuery query = switch (kind) {
                case EARLIEST -> new OffsetQuery.Earliest();
                case EARLIEST_LOCAL -> new OffsetQuery.EarliestLocal();
                case LATEST -> new OffsetQuery.Latest(isolation(in));
                case MAX_TIMESTAMP -> new OffsetQuery.MaxTimestamp(isolation(in));
                case AT_TIMESTAMP -> {
                    FetchIsolation isolation = isolation(in);
                    yield new OffsetQuery.AtTimestamp(in.readLong(), isolation);
                }
                case READABLE -> new OffsetQuery.EarliestReadable(in.readLong());
                default -> throw new IOException("unknown offset query type " + kind);
            };
            return new OffsetLookupRpc(partition, query);
        }

        private static FetchIsolation isolation(DataInput in) throws IOException {
            return in.readBoolean() ? FetchIsolation.LAST_STABLE_OFFSET : FetchIsolation.HIGH_WATERMARK;
        }
    }

    private static final class ResponseCodec implements PeerCodec<TimestampOffset> {
        @Override
        public void write(DataOutput out, TimestampOffset found) throws IOException {
            out.writeLong(found.timestampMs());
            out.writeLong(found.offset());
            out.writeInt(found.leaderEpoch());
        }

        @Override
        public TimestampOffset read(DataInput in) throws IOException {
            return new TimestampOffset(in.readLong(), in.readLong(), in.readInt());
        }
    }
}

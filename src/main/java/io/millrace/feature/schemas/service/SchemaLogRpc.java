package io.millrace.feature.schemas.service;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The RPC that reads {@code _schemas} from its leader.
 *
 * <pre>
 *  request:  offset int64, max bytes int32, max wait in ms int32
 *  response: high watermark int64, size int32, batches
 * </pre>
 */
final class SchemaLogRpc {
    static final PeerRequest<Request, Response> KIND =
            new PeerRequest<>("schema-log", 1, new RequestCodec(), new ResponseCodec());

    /** The offset that denotes the log end, where there is nothing to read. */
    static final long AT_END = -1;

    private static final int MAX_BYTES = 512 << 20;

    private SchemaLogRpc() {}

    record Request(long offset, int maxBytes, int maxWaitMs) {}

    /** Whole batches; the first may begin before the requested offset. */
    record Response(long highWatermark, ByteBuffer batches) {
        static final Response EMPTY = new Response(0, ByteBuffer.allocate(0));
    }

    private static final class RequestCodec implements PeerCodec<Request> {
        @Override
        public void write(DataOutput out, Request question) throws IOException {
            out.writeLong(question.offset());
            out.writeInt(question.maxBytes());
            out.writeInt(question.maxWaitMs());
        }

        @Override
        public Request read(DataInput in) throws IOException {
            return new Request(in.readLong(), in.readInt(), in.readInt());
        }
    }

    private static final class ResponseCodec implements PeerCodec<Response> {
        @Override
        public void write(DataOutput out, Response found) throws IOException {
            out.writeLong(found.highWatermark());
            out.writeInt(found.batches().remaining());
            out.write(
                    found.batches().array(),
                    found.batches().position(),
                    found.batches().remaining());
        }

        @Override
        public Response read(DataInput in) throws IOException {
            long highWatermark = in.readLong();
            int sizeBytes = in.readInt();
            if (sizeBytes < 0 || sizeBytes > MAX_BYTES) {
                throw new IOException("invalid response size of " + sizeBytes + " bytes");
            }
            byte[] batches = new byte[sizeBytes];
            in.readFully(batches);
            return new Response(highWatermark, ByteBuffer.wrap(batches));
        }
    }
}

package io.millrace.feature.schemas.service;

import io.millrace.cluster.rpc.PeerRequest;
import java.nio.ByteBuffer;

/**
 * The RPC that reads {@code _schemas} from its leader.
 */
final class SchemaLogRpc {
    static final PeerRequest<Request, Response> KIND = new PeerRequest<>("schema-log") {};

    /** The offset that denotes the log end, where there is nothing to read. */
    static final long AT_END = -1;

    private SchemaLogRpc() {}

    record Request(long offset, int maxBytes, int maxWaitMs) {}

    /** Whole batches; the first may begin before the requested offset. */
    record Response(long highWatermark, ByteBuffer batches) {
        static final Response EMPTY = new Response(0, ByteBuffer.allocate(0));
    }
}

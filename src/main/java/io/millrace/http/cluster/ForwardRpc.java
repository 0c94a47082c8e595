package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCodec;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.vertx.core.buffer.Buffer;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * An HTTP request forwarded to another broker, or a {@link BrokerCall}.
 *
 * @param handler the name under which the handler is registered on that broker
 */
record ForwardRpc(
        String handler,
        String method,
        String target,
        Map<String, String> path,
        Map<String, String> query,
        Map<String, String> headers,
        Buffer body) {
    static final PeerRequest<ForwardRpc, ApiReply> KIND =
            new PeerRequest<>("http-request", 1, new RequestCodec(), new ResponseCodec());

    static ForwardRpc of(String handler, ApiRequest request) {
        return new ForwardRpc(
                handler,
                request.method().name(),
                request.target(),
                request.path(),
                request.query(),
                request.headers(),
                request.body());
    }

    private static void writeMap(DataOutput out, Map<String, String> map) throws IOException {
        out.writeInt(map.size());
        for (Map.Entry<String, String> entry : map.entrySet()) {
            PeerFields.writeText(out, entry.getKey());
            PeerFields.writeText(out, entry.getValue());
        }
    }

    private static Map<String, String> readMap(DataInput in) throws IOException {
        int count = in.readInt();
        Map<String, String> map = new HashMap<>();
        for (int index = 0; index < count; index++) {
            map.put(PeerFields.readText(in), PeerFields.readText(in));
        }
        return map;
    }

    private static final class RequestCodec implements PeerCodec<ForwardRpc> {
        @Override
        public void write(DataOutput out, ForwardRpc call) throws IOException {
            PeerFields.writeText(out, call.handler());
            PeerFields.writeText(out, call.method());
            PeerFields.writeText(out, call.target());
            writeMap(out, call.path());
            writeMap(out, call.query());
            writeMap(out, call.headers());
            PeerFields.writeBytes(out, ByteBuffer.wrap(call.body().getBytes()));
        }

        @Override
        public ForwardRpc read(DataInput in) throws IOException {
            return new ForwardRpc(
                    PeerFields.readText(in),
                    PeerFields.readText(in),
                    PeerFields.readText(in),
                    readMap(in),
                    readMap(in),
                    readMap(in),
                    Buffer.buffer(PeerFields.readBytes(in)));
        }
    }

    private static final class ResponseCodec implements PeerCodec<ApiReply> {
        @Override
        public void write(DataOutput out, ApiReply reply) throws IOException {
            out.writeInt(reply.status());
            PeerFields.writeText(out, reply.mediaType());
            PeerFields.writeBytes(out, ByteBuffer.wrap(reply.body().getBytes()));
        }

        @Override
        public ApiReply read(DataInput in) throws IOException {
            return new ApiReply(in.readInt(), PeerFields.readText(in), Buffer.buffer(PeerFields.readBytes(in)));
        }
    }
}

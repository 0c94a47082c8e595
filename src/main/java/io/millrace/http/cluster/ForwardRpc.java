package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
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
    static final PeerRequest<ForwardRpc, ApiReply> KIND = new PeerRequest<>(
            "http-request",
            WireFormat.STANDARD
                    .convert(
                            Buffer.class,
                            ByteBuffer.class,
                            body -> ByteBuffer.wrap(body.getBytes()),
                            bytes -> Buffer.buffer(bytes.remaining()).setBytes(0, bytes))
                    .omit(ApiReply.class, "headers", Map.of())) {};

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
}

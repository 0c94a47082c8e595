package io.millrace.kafka.net.replica;

import io.millrace.common.Clock;
import io.millrace.kafka.protocol.EncodedResponse;
import io.millrace.partition.replication.ReceivedMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * This broker's connection to one other broker. Requests share one socket, and responses may arrive in any order.
 *
 * <pre>
 *   CONNECTING ──socket──► CONNECTED ──closed, or a request timed out──► ENDED
 *       └───────────────────────failed─────────────────────────────────────▲
 * </pre>
 *
 * <p>Confined to its caller's context. Bounded by the requests of one fetch stream. A link that has ended fails all its
 * requests, and the next request creates a new link.
 */
final class ReplicaLink implements FrameSocket.Listener {
    /** The socket is closed after this long without a request. */
    private static final long IDLE_MAX_NANOS = 10_000_000_000L;

    private final Clock clock;
    private final ByteBufAllocator allocator;

    /** The in-flight requests by correlation ID, oldest first. */
    private final Map<Long, PendingRequest> pending = new LinkedHashMap<>();

    private final Promise<FrameSocket> connected = Promise.promise();
    private long nextCorrelationId;
    private long lastUseNanos;

    /** The reason why the link ended; null until then. */
    private @Nullable Throwable ended;

    private record PendingRequest(Promise<ReceivedMessage> promise, long deadlineNanos) {}

    ReplicaLink(Clock clock, ByteBufAllocator allocator) {
        this.clock = clock;
        this.allocator = allocator;
        this.lastUseNanos = clock.nowNanos();
    }

    boolean ended() {
        return ended != null;
    }

    /** Called when the socket has connected. */
    void connected(FrameSocket socket, ByteBuffer token) {
        if (ended != null) {
            socket.close();
            return;
        }
        ByteBuf hello = allocator.directBuffer(Integer.BYTES + token.remaining());
        hello.writeInt(token.remaining()).writeBytes(token.duplicate());
        socket.send(onFrame(hello));
        connected.complete(socket);
    }

    Future<ReceivedMessage> request(ByteBuffer request, long timeoutMs) {
        if (ended != null) {
            return Future.failedFuture(ended);
        }
        lastUseNanos = clock.nowNanos();
        long correlationId = nextCorrelationId++;
        PendingRequest pendingRequest = new PendingRequest(Promise.promise(), lastUseNanos + timeoutMs * 1_000_000);
        pending.put(correlationId, pendingRequest);
        connected.future().onSuccess(socket -> socket.send(Frames.of(allocator, correlationId, request)));
        return pendingRequest.promise().future();
    }

    private static EncodedResponse onFrame(ByteBuf bytes) {
        return new EncodedResponse(List.of(new EncodedResponse.Part.Bytes(bytes)), bytes.readableBytes());
    }

    @Override
    public void onFrame(FrameSocket from, ByteBuf frame) {
        PendingRequest pendingRequest =
                frame.readableBytes() < Frames.CORRELATION_BYTES ? null : pending.remove(frame.readLong());
        if (pendingRequest == null) {
            frame.release();
            close(new IOException(from.remoteAddress() + " sent a response that matches no request"));
            return;
        }
        pendingRequest.promise().complete(new ReceivedMessage(frame.nioBuffer(), frame::release));
    }

    @Override
    public void onClosed(FrameSocket socket) {
        close(new IOException("the connection was closed"));
    }

    /** Ends the link if its oldest request has timed out or the link has been idle for too long. */
    void checkTimeouts() {
        long nowNanos = clock.nowNanos();
        boolean late = pending.values().stream().limit(1).anyMatch(oldest -> nowNanos - oldest.deadlineNanos() >= 0);
        if (late) {
            close(new TimeoutException("the request timed out"));
        } else if (pending.isEmpty() && nowNanos - lastUseNanos >= IDLE_MAX_NANOS) {
            close(new IOException("the connection was idle"));
        }
    }

    /** Closes the socket and fails all pending requests. */
    void close(Throwable cause) {
        if (ended != null) {
            return;
        }
        ended = cause;
        connected.future().onSuccess(FrameSocket::close);
        connected.tryFail(cause);
        List<PendingRequest> failed = List.copyOf(pending.values());
        pending.clear();
        failed.forEach(pendingRequest -> pendingRequest.promise().fail(cause));
    }
}

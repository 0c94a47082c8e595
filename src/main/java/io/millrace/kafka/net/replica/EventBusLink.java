package io.millrace.kafka.net.replica;

import io.millrace.common.Clock;
import io.millrace.partition.replication.ReceivedMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.buffer.BufferInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The event bus counterpart of a {@link ReplicaLink}: numbered requests to one leader, whose responses are pulled in
 * chunks and assembled in direct buffers. As on a connection, the first failure ends the link and fails all requests.
 *
 * <p>Confined to its caller's context. Each request has at most one message or one chunk on the event bus.
 */
final class EventBusLink {
    /** Shorter than the time after which the leader forgets an unused link. */
    private static final long IDLE_MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Settings settings;
    private final int leaderId;
    private final String address;
    private final long id;
    private final Set<PendingRequest> pending = new LinkedHashSet<>();
    private long nextRequestId;
    private long lastUseNanos;
    private boolean ended;

    /** What all links of a broker share. */
    record Settings(EventBus bus, Clock clock, ByteBufAllocator allocator, int nodeId, int maxReplyBytes) {}

    private static final class PendingRequest {
        final long id;
        final DeliveryOptions options;
        final Promise<ReceivedMessage> promise = Promise.promise();

        /** The chunks received so far. Its maximum capacity is the size of the response. */
        @Nullable
        ByteBuf received;

        PendingRequest(long id, long timeoutMs) {
            this.id = id;
            this.options = new DeliveryOptions().setSendTimeout(timeoutMs);
        }
    }

    EventBusLink(Settings settings, int leaderId, long id) {
        this.settings = settings;
        this.leaderId = leaderId;
        this.address = EventBusReplicaServer.busAddress(leaderId);
        this.id = id;
    }

    /** Returns whether the link can take another request. If not, it holds nothing and can be dropped. */
    boolean isUsable() {
        return !ended && (!pending.isEmpty() || settings.clock().nowNanos() - lastUseNanos < IDLE_MAX_NANOS);
    }

    /** Sends a request. The timeout applies to each chunk, because a large batch takes many round trips. */
    Future<ReceivedMessage> request(ByteBuffer body, long timeoutMs) {
        PendingRequest request = new PendingRequest(nextRequestId++, timeoutMs);
        pending.add(request);
        send(request, 0, body);
        return request.promise.future();
    }

    private void send(PendingRequest request, int offset, ByteBuffer body) {
        lastUseNanos = settings.clock().nowNanos();
        Buffer message = new BusRequest(settings.nodeId(), id, request.id, offset, body).encode();
        settings.bus()
                .<Buffer>request(address, message, request.options)
                .onComplete(reply -> onChunk(request, reply.body()), failure -> close(describe(failure)));
    }

    private void onChunk(PendingRequest request, Buffer reply) {
        if (ended) {
            return;
        }
        int length = reply.length() - BusRequest.REPLY_HEADER_BYTES;
        int sizeBytes = length < 0 ? -1 : reply.getInt(0);
        if (sizeBytes < 0 || sizeBytes > settings.maxReplyBytes()) {
            close(new IOException("broker %s sent a response of %s bytes, but socket.request.max.bytes allows %s"
                    .formatted(leaderId, sizeBytes, settings.maxReplyBytes())));
            return;
        }
        if (request.received == null) {
            request.received = settings.allocator().directBuffer(sizeBytes, sizeBytes);
        }
        ByteBuf received = request.received;
        if (length != Math.min(received.maxWritableBytes(), ChunkedResponse.CHUNK_BYTES)) {
            close(new IOException("broker " + leaderId + " sent a chunk that does not continue its response"));
            return;
        }
        received.writeBytes(((BufferInternal) reply).getByteBuf(), BusRequest.REPLY_HEADER_BYTES, length);
        if (received.maxWritableBytes() > 0) {
            send(request, received.writerIndex(), ByteBuffer.allocate(0));
        } else {
            pending.remove(request);
            request.promise.complete(new ReceivedMessage(received.nioBuffer(), received::release));
        }
    }

    private Exception describe(Throwable failure) {
        ReplyFailure kind = failure instanceof ReplyException reply ? reply.failureType() : ReplyFailure.ERROR;
        return switch (kind) {
            case TIMEOUT -> new TimeoutException("the request timed out");
            case NO_HANDLERS ->
                new IOException("cannot connect to broker " + leaderId + ": it is not on the event bus");
            default -> new IOException("broker " + leaderId + " failed the request: " + failure.getMessage(), failure);
        };
    }

    /** Fails all pending requests. Replies that arrive later are ignored. */
    void close(Exception cause) {
        ended = true;
        List<PendingRequest> failed = List.copyOf(pending);
        pending.clear();
        for (PendingRequest request : failed) {
            if (request.received != null) {
                request.received.release();
            }
            request.promise.fail(cause);
        }
    }
}

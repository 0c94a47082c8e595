package io.millrace.kafka.net.replica;

import io.millrace.common.BusAddress;
import io.millrace.common.ListenException;
import io.millrace.kafka.protocol.FrameAssembler;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.security.tls.SocketPurpose;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server to which a broker's followers connect. It provides its address and token over the event bus, accepts
 * connections that present the token, and serves their requests.
 *
 * <p>Confined to the context that opens it. Its memory is bounded by its clients: each follower has only a few requests
 * in flight.
 */
final class ReplicaServer implements FrameSocket.Listener {
    static final String HOST = "host";
    static final String PORT = "port";
    static final String TOKEN = "token";
    static final String TLS = "tls";

    private static final Logger log = LoggerFactory.getLogger(ReplicaServer.class);

    /** A live follower sends a request or closes its connection much sooner. */
    private static final int IDLE_SECONDS = 30;

    private static final int MAX_REQUEST_BYTES = 1 << 20;

    private final ContextInternal context;
    private final ByteBufAllocator allocator;
    private final ReplicaSocketOptions options;
    private final Function<ByteBuffer, Future<OutgoingMessage>> handler;
    private final ByteBuf token;
    private final NetServer server;
    private final MessageConsumer<JsonObject> addressRequests;
    private final Set<FrameSocket> authenticatedSockets = new HashSet<>();

    ReplicaServer(
            Vertx vertx,
            ByteBufAllocator allocator,
            int nodeId,
            ReplicaSocketOptions options,
            Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        this.context = (ContextInternal) vertx.getOrCreateContext();
        this.allocator = allocator;
        this.options = options;
        this.handler = handler;
        this.token = Unpooled.buffer(2 * Long.BYTES)
                .writeLong(options.token().getMostSignificantBits())
                .writeLong(options.token().getLeastSignificantBits());
        this.server = vertx.createNetServer(socketOptions(options)).connectHandler(this::accept);
        this.addressRequests = vertx.eventBus().consumer(busAddress(nodeId));
    }

    /** Returns the event bus address at which a broker provides its replication endpoint. */
    static String busAddress(int nodeId) {
        return BusAddress.of("replica", nodeId);
    }

    private static NetServerOptions socketOptions(ReplicaSocketOptions options) {
        NetServerOptions server = new NetServerOptions()
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setIdleTimeout(IDLE_SECONDS)
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
        server.setTcpUserTimeout(SocketPurpose.BETWEEN_NODES.userTimeout());
        return options.sendBufferBytes() > 0 ? server.setSendBufferSize(options.sendBufferBytes()) : server;
    }

    Future<Void> open() {
        return server.listen(options.port(), options.host())
                .recover(failure -> Future.failedFuture(new ListenException(
                        options.host() + ":" + options.port() + " for replication", "replication.port=", failure)))
                .compose(bound -> {
                    addressRequests.handler(request -> request.reply(endpoint()));
                    return addressRequests.completion();
                });
    }

    private JsonObject endpoint() {
        return new JsonObject()
                .put(HOST, options.host())
                .put(PORT, server.actualPort())
                .put(TLS, options.sockets().isPresent())
                .put(TOKEN, Buffer.buffer().appendBytes(token.array()));
    }

    private void accept(NetSocket opened) {
        FrameSocket.attach(opened, context, new FrameAssembler(allocator, MAX_REQUEST_BYTES), this);
    }

    @Override
    public void onFrame(FrameSocket from, ByteBuf frame) {
        try {
            if (authenticatedSockets.contains(from)) {
                respond(from, frame);
            } else if (frame.equals(token)) {
                authenticatedSockets.add(from);
            } else {
                log.warn(
                        "{}: closing the connection: the peer did not present this broker's replication token",
                        from.remoteAddress());
                from.close();
            }
        } finally {
            frame.release();
        }
    }

    private void respond(FrameSocket from, ByteBuf frame) {
        if (frame.readableBytes() < Frames.CORRELATION_BYTES) {
            log.warn(
                    "{}: closing the connection: a request of {} bytes is too short",
                    from.remoteAddress(),
                    frame.readableBytes());
            from.close();
            return;
        }
        long correlationId = frame.readLong();
        if (!frame.isReadable()) {
            from.send(Frames.of(allocator, correlationId, ByteBuffer.allocate(0))); // A ping.
            return;
        }
        handler.apply(frame.nioBuffer())
                .onComplete(message -> from.send(Frames.of(allocator, correlationId, message)), failure -> {
                    log.warn("{}: closing the connection: {}", from.remoteAddress(), failure.getMessage());
                    from.close();
                });
    }

    @Override
    public void onClosed(FrameSocket socket) {
        authenticatedSockets.remove(socket);
    }

    Future<Void> close() {
        return Future.join(addressRequests.unregister().recover(ReplicaServer::ignoreIfLeftCluster), server.close())
                .mapEmpty();
    }

    /** A broker that has already left the cluster cannot unregister its address, and no member will request it. */
    static Future<Void> ignoreIfLeftCluster(Throwable failure) {
        log.info(
                "Stopped serving replica fetch requests without unregistering the event bus address: {}",
                failure.toString());
        return Future.succeededFuture();
    }
}

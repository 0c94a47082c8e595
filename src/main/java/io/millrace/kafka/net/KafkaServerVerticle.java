package io.millrace.kafka.net;

import io.millrace.common.ListenException;
import io.millrace.common.config.Listener;
import io.millrace.kafka.net.memory.ConnectionCapacity.Kind;
import io.millrace.kafka.net.security.ConnectionAuthenticator;
import io.millrace.kafka.net.security.ListenerSecurity;
import io.millrace.kafka.net.security.Peer;
import io.millrace.kafka.net.security.TlsDetector;
import io.millrace.kafka.net.security.TlsHandshakeHandler;
import io.millrace.security.quota.QuotaKind;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts Kafka clients on every listener and gives each socket a {@link KafkaConnection} in front of its Vert.x
 * handler.
 *
 * <p>An event-loop verticle; N instances share the ports, and each connection stays on the event loop of the instance
 * that accepted it.
 */
public final class KafkaServerVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(KafkaServerVerticle.class);
    private static final String VERTX_HANDLER = "handler";
    private static final String WILDCARD_ADDRESS = "0.0.0.0";

    /**
     * Smaller than the smallest chunk of records, so that a TLS socket encrypts a chunk only after sending the previous
     * one.
     */
    private static final WriteBufferWaterMark ONE_CHUNK = new WriteBufferWaterMark(1 << 10, 2 << 10);

    private final KafkaEndpoint endpoint;
    private final List<NetServer> servers = new ArrayList<>();

    public KafkaServerVerticle(KafkaEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public Future<?> start() {
        List<Future<?>> bound = new ArrayList<>();
        for (Listener listener : endpoint.listeners()) {
            int port = listener.port() == 0 ? sharedRandomPort(bound.size()) : listener.port();
            NetServer server = vertx.createNetServer(options()).connectHandler(socket -> accept(socket, listener));
            servers.add(server);
            bound.add(server.listen(port, listener.host().isEmpty() ? WILDCARD_ADDRESS : listener.host())
                    .recover(cause -> Future.failedFuture(new ListenException(
                            listener.name() + "://" + listener.host() + ":" + listener.port(), "listeners=", cause))));
        }
        return Future.all(bound);
    }

    /**
     * The instances must share a port, and Vert.x binds all servers with the same negative port number to one random
     * port.
     */
    private static int sharedRandomPort(int listenerIndex) {
        return -1 - listenerIndex;
    }

    /** Returns the bound port of each listener, in listener order. Call this only after startup. */
    public List<Integer> boundPorts() {
        return servers.stream().map(NetServer::actualPort).toList();
    }

    private NetServerOptions options() {
        ConnectionLimits limits = endpoint.limits();
        NetServerOptions options = new NetServerOptions()
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setAcceptBacklog(limits.acceptBacklog())
                .setIdleTimeout((int) Math.min(limits.idleTimeoutMs(), Integer.MAX_VALUE))
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        if (limits.sendBufferBytes() > 0) {
            options.setSendBufferSize(limits.sendBufferBytes());
        }
        if (limits.receiveBufferBytes() > 0) {
            options.setReceiveBufferSize(limits.receiveBufferBytes());
        }
        return options;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
    private void accept(NetSocket accepted, Listener listener) {
        NetSocketInternal socket = (NetSocketInternal) accepted;
        Channel channel = socket.channelHandlerContext().channel();
        Peer peer = Peer.of(channel, listener.name());
        ListenerSecurity listenerSecurity = endpoint.security(listener);
        if (!admit(channel, peer, listenerSecurity.tls().isPresent() ? Kind.KAFKA_TLS : Kind.KAFKA)) {
            channel.close();
            return;
        }
        long waitMs = endpoint.quotas()
                .quotas()
                .ofAddress(peer.clientHost())
                .flatMap(limit -> endpoint.quotas().recordOrThrottleMs(limit, 1))
                .orElse(0L);
        if (waitMs > 0) {
            closeLater(channel, peer, waitMs);
            return;
        }
        ChannelPipeline pipeline = channel.pipeline();
        ConnectionAuthenticator connectionAuthenticator =
                listenerSecurity.newAuthenticator(peer, vertx.getOrCreateContext());
        connectionAuthenticator.setObserver(endpoint.observer());
        if (!listenerSecurity.isOpen()) {
            scheduleAuthTimeout(channel, connectionAuthenticator);
        }
        listenerSecurity
                .tls()
                .ifPresent(port -> pipeline.addFirst(
                                "greeting", new TlsHandshakeHandler(connectionAuthenticator, port.principalMapping()))
                        .addFirst("door", new TlsDetector(port.context(), peer)));
        if (listenerSecurity.tls().isPresent()) {
            channel.config().setWriteBufferWaterMark(ONE_CHUNK);
            if (pipeline.get(ChunkedWriteHandler.class) == null) {
                pipeline.addBefore(VERTX_HANDLER, "chunks", new ChunkedWriteHandler());
            }
        }
        KafkaConnection connection = new KafkaConnection(
                (ContextInternal) vertx.getOrCreateContext(), channel, connectionAuthenticator, endpoint);
        pipeline.addBefore(VERTX_HANDLER, "kafka", connection);
        listenerSecurity
                .policy()
                .ifPresent(policy ->
                        policy.addSessionCheck(channel, connectionAuthenticator, connection::checkAuthentication));
    }

    /** Counts a connection until it closes, unless a limit rejects it. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the close future itself.
    private boolean admit(Channel channel, Peer peer, Kind kind) {
        Optional<String> rejection = endpoint.admission().tryAdmit(peer.clientHost());
        if (rejection.isPresent()) {
            endpoint.capacity().recordRejection(peer.clientAddress(), rejection.get());
            return false;
        }
        channel.closeFuture().addListener(closed -> endpoint.admission().release(peer.clientHost()));
        if (!endpoint.capacity().tryAcquire(kind, peer.clientAddress())) {
            return false;
        }
        channel.closeFuture().addListener(closed -> endpoint.capacity().release(kind));
        return true;
    }

    /**
     * Closes a connection that exceeds the connection rate quota, after a delay so that the client does not retry
     * immediately.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for the close.
    private void closeLater(Channel channel, Peer peer, long waitMs) {
        log.info(
                "{}: closing the connection in {} ms: this IP address has exceeded its {} quota",
                peer.clientAddress(),
                waitMs,
                QuotaKind.CONNECTIONS.kafkaName());
        channel.config().setAutoRead(false);
        channel.eventLoop().schedule(() -> channel.close(), waitMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Times out a client that stays silent or never completes its handshake, so that it cannot hold a socket forever.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The timer checks whether there is anything left to do.
    private void scheduleAuthTimeout(Channel channel, ConnectionAuthenticator connectionAuthenticator) {
        int patienceMs = endpoint.limits().authenticationTimeoutMs();
        Runnable look = () -> {
            if (!connectionAuthenticator.isReady() && channel.isOpen()) {
                log.info(
                        "{}: closing the connection: {} did not complete within {} ms",
                        connectionAuthenticator.peer().clientAddress(),
                        connectionAuthenticator.awaitsTlsHandshake() ? "the TLS handshake" : "SASL authentication",
                        patienceMs);
                channel.close();
            }
        };
        ScheduledFuture<?> timer = channel.eventLoop().schedule(look, patienceMs, TimeUnit.MILLISECONDS);
        channel.closeFuture()
                .addListener(closed -> timer.cancel(false)); // The timer would keep a closed connection on the heap.
    }
}

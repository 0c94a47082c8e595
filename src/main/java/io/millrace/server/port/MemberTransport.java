package io.millrace.server.port;

import io.millrace.cluster.tls.MemberSockets;
import io.millrace.common.text.SocketErrorMessages;
import io.millrace.kafka.net.http.GuardedTransport;
import io.millrace.kafka.net.http.HttpsAcceptor;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.security.tls.SocketPurpose;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import io.vertx.core.net.TcpConfig;
import java.net.SocketAddress;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport that adds TLS to inter-broker sockets. Vert.x's own TLS is all or nothing, but during a rolling migration
 * to TLS each connection must match what its peer supports. Immutable.
 */
public final class MemberTransport extends GuardedTransport {
    private static final Logger log = LoggerFactory.getLogger(MemberTransport.class);
    private static final AttributeKey<Boolean> INTER_BROKER = AttributeKey.valueOf("millrace.between.nodes");
    private static final String HANDLER = "between nodes";

    private final MemberSockets sockets;

    public MemberTransport(MemberSockets sockets, ConnectionCapacity capacity) {
        super(capacity);
        this.sockets = sockets;
    }

    @Override
    protected void prepare(TcpConfig options, Bootstrap client) {
        client.attr(INTER_BROKER, HttpsAcceptor.hasPurpose(SocketPurpose.BETWEEN_NODES, options));
    }

    @Override
    protected void prepare(Channel opening) {
        opening.pipeline().addLast(HANDLER, new ConnectHandler(sockets));
    }

    @Override
    protected void prepare(TcpConfig options, ServerBootstrap server) {
        super.prepare(options, server);
        if (HttpsAcceptor.hasPurpose(SocketPurpose.BETWEEN_NODES, options)) {
            server.handler(new AcceptHandler(sockets));
        }
    }

    /** Handles a socket that is about to connect. Ignores sockets that are not for other brokers. */
    private static final class ConnectHandler extends ChannelOutboundHandlerAdapter {
        private final MemberSockets sockets;

        ConnectHandler(MemberSockets sockets) {
            this.sockets = sockets;
        }

        @Override
        public void connect(
                ChannelHandlerContext socket, SocketAddress remote, SocketAddress local, ChannelPromise connected) {
            if (Boolean.TRUE.equals(socket.channel().attr(INTER_BROKER).get()) && sockets.isSecured(remote)) {
                socket.pipeline().addAfter(HANDLER, "tls", sockets.outboundHandler(socket.alloc()));
            }
            var _ = socket.connect(remote, local, connected); // The caller waits on the promise.
            socket.pipeline().remove(this);
        }
    }

    /** Logs a TLS failure with the peer's address. Later handlers would report it as a bug. */
    private static final class TlsFailureLogger extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext socket, Throwable cause) {
            if (cause.getCause() instanceof SSLException failed) {
                log.warn(
                        "{}: TLS failed on an inter-broker port: {}. If this is a broker, compare its cluster.ca and"
                                + " cluster.tls.* configs with this broker's.",
                        socket.channel().remoteAddress(),
                        SocketErrorMessages.describe(failed));
                var _ = socket.close(); // Nothing waits for a rejected connection to close.
            } else {
                socket.fireExceptionCaught(cause);
            }
        }
    }

    /** Handles a server socket of this broker. The messages that it reads are accepted connections. */
    private static final class AcceptHandler extends ChannelInboundHandlerAdapter {
        private final MemberSockets sockets;

        AcceptHandler(MemberSockets sockets) {
            this.sockets = sockets;
        }

        @Override
        public void channelRead(ChannelHandlerContext port, Object socket) {
            Channel accepted = (Channel) socket;
            accepted.pipeline()
                    .addLast("tls", sockets.inboundHandler(accepted.alloc()))
                    .addLast(new TlsFailureLogger());
            port.fireChannelRead(socket);
        }
    }
}

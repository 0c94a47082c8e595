package io.millrace.net.member;

import io.millrace.net.GuardedTransport;
import io.millrace.net.HttpsDoor;
import io.millrace.net.memory.ConnectionCapacity;
import io.millrace.security.tls.SocketUse;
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

/**
 * The sockets of a node that has TLS in front of those between nodes. Vert.x's own TLS is either there or not, but while a cluster
 * changes to it node by node, each connection has to do as the other end can. Immutable.
 */
public final class MemberTransport extends GuardedTransport {
    private static final AttributeKey<Boolean> BETWEEN_NODES = AttributeKey.valueOf("millrace.between.nodes");
    private static final String HANDLER = "between nodes";

    private final MemberSockets sockets;

    public MemberTransport(MemberSockets sockets, ConnectionCapacity capacity) {
        super(capacity);
        this.sockets = sockets;
    }

    @Override
    protected void prepare(TcpConfig options, Bootstrap client) {
        client.attr(BETWEEN_NODES, HttpsDoor.isFor(SocketUse.BETWEEN_NODES, options));
    }

    @Override
    protected void prepare(Channel opening) {
        opening.pipeline().addLast(HANDLER, new Connecting(sockets));
    }

    @Override
    protected void prepare(TcpConfig options, ServerBootstrap server) {
        super.prepare(options, server);
        if (HttpsDoor.isFor(SocketUse.BETWEEN_NODES, options)) {
            server.handler(new Accepting(sockets));
        }
    }

    /** On a socket that is about to be opened; leaves those that are not for other nodes alone. */
    private static final class Connecting extends ChannelOutboundHandlerAdapter {
        private final MemberSockets sockets;

        Connecting(MemberSockets sockets) {
            this.sockets = sockets;
        }

        @Override
        public void connect(
                ChannelHandlerContext socket, SocketAddress remote, SocketAddress local, ChannelPromise connected) {
            if (Boolean.TRUE.equals(socket.channel().attr(BETWEEN_NODES).get()) && sockets.isSecured(remote)) {
                socket.pipeline().addAfter(HANDLER, "tls", sockets.connecting(socket.alloc()));
            }
            var unused = socket.connect(remote, local, connected); // Who waits for it has the promise.
            socket.pipeline().remove(this);
        }
    }

    /** On a port of this node; what it reads are the sockets that others have opened. */
    private static final class Accepting extends ChannelInboundHandlerAdapter {
        private final MemberSockets sockets;

        Accepting(MemberSockets sockets) {
            this.sockets = sockets;
        }

        @Override
        public void channelRead(ChannelHandlerContext port, Object socket) {
            Channel accepted = (Channel) socket;
            accepted.pipeline().addLast("tls", sockets.accepted(accepted.alloc()));
            port.fireChannelRead(socket);
        }
    }
}

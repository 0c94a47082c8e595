package io.millrace.kafka.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.kafka.net.memory.ConnectionCapacity.Kind;
import io.millrace.kafka.net.security.Peer;
import io.millrace.kafka.net.security.TlsFailure;
import io.millrace.security.tls.SocketPurpose;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.net.TcpOption;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects the first byte on the HTTPS port, where Vert.x handles TLS. A client that speaks plain HTTP gets a plain
 * HTTP error response, and failed connections are logged with their address and reason. Confined to the socket's event
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
public final class HttpsAcceptor extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(HttpsAcceptor.class);
    private static final int TLS_HANDSHAKE = 0x16;
    /** The time allowed for the client to read the response before the rest of its input is rejected. */
    private static final long LINGER_MS = 1_000;

    private static final String RESPONSE_BODY =
            "This port speaks HTTPS. Retry the request with https:// instead of http://.\n";
    private static final byte[] RESPONSE = ("HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nContent-Length: "
                    + RESPONSE_BODY.length() + "\r\nConnection: close\r\n\r\n" + RESPONSE_BODY)
            .getBytes(US_ASCII);

    /** What a connection may queue before {@link HttpOutputGuard} counts it. */
    private static final WriteBufferWaterMark WRITE_BUFFER = new WriteBufferWaterMark(4 << 10, 16 << 10);

    /** Without this limit, Linux buffers megabytes for each client that does not read. Only epoll sockets honor it. */
    private static final long MAX_UNSENT_IN_KERNEL_BYTES = 128 << 10;

    private final ConnectionCapacity capacity;
    private boolean rejected;

    private HttpsAcceptor(ConnectionCapacity capacity) {
        this.capacity = capacity;
    }

    /** Returns whether sockets with these options have the given purpose. */
    public static boolean hasPurpose(SocketPurpose use, TcpConfig options) {
        return Integer.valueOf(use.userTimeout()).equals(options.getOption(TcpOption.USER_TIMEOUT));
    }

    /** Installs the guards for every connection of a port, if it is an HTTPS or HTTP port. */
    static void installGuards(
            TcpConfig port, ServerBootstrap server, ConnectionCapacity capacity, HttpOutputGuard.SharedBudget output) {
        boolean encrypted = hasPurpose(SocketPurpose.HTTPS, port);
        if (encrypted || hasPurpose(SocketPurpose.HTTP, port)) {
            HealthCheckSlots healthChecks = new HealthCheckSlots();
            server.handler(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext listening, Object accepted) {
                    Channel channel = (Channel) accepted;
                    Kind kind = encrypted ? Kind.HTTPS : Kind.HTTP;
                    boolean admitted = capacity.tryAcquire(kind, String.valueOf(channel.remoteAddress()));
                    channel.pipeline()
                            .addLast(admitted ? new ConnectionCounter(capacity, kind) : healthChecks)
                            .addLast(new HttpOutputGuard(output))
                            .addLast(
                                    "door",
                                    encrypted ? new HttpsAcceptor(capacity) : new HttpProtocolDetector(capacity));
                    listening.fireChannelRead(accepted);
                }
            });
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext channel, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (rejected || !bytes.isReadable()) {
            ReferenceCountUtil.release(message);
            return;
        }
        int first = bytes.getUnsignedByte(bytes.readerIndex());
        if (first == TLS_HANDSHAKE) {
            String tls = channel.pipeline().context(SslHandler.class).name();
            channel.pipeline()
                    .addAfter(tls, "greeting", new HandshakeFailureLogger())
                    .remove(this);
            channel.fireChannelRead(message);
            return;
        }
        ReferenceCountUtil.release(message);
        boolean isHttp = Character.isLetter(first);
        log.warn(
                "{}: closing the connection: the client uses {}",
                address(channel),
                first == 0
                        ? HttpProtocolDetector.ofKafka("HTTPS")
                        : (isHttp ? "plain HTTP" : "neither TLS nor HTTP") + ", but this port expects HTTPS");
        reject(channel, isHttp);
    }

    private void reject(ChannelHandlerContext channel, boolean isHttp) {
        rejected = true;
        if (isHttp) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(RESPONSE))
                    .addListener(sent -> ((DuplexChannel) channel.channel()).shutdownOutput());
            channel.executor().schedule((Runnable) channel::close, LINGER_MS, TimeUnit.MILLISECONDS);
        } else {
            channel.close();
        }
    }

    private static String address(ChannelHandlerContext channel) {
        return Peer.of(channel.channel(), "HTTP").clientAddress();
    }

    /** Releases a connection's slot when it closes. */
    private static final class ConnectionCounter extends ChannelInitializer<Channel> {
        private final ConnectionCapacity capacity;
        private final Kind kind;

        ConnectionCounter(ConnectionCapacity capacity, Kind kind) {
            this.capacity = capacity;
            this.kind = kind;
        }

        @Override
        protected void initChannel(Channel channel) {
            channel.config().setWriteBufferWaterMark(WRITE_BUFFER);
            channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_IN_KERNEL_BYTES);
            channel.closeFuture().addListener(closed -> capacity.release(kind));
        }
    }

    /** Logs why a handshake failed. Vert.x reports the failure without the client's address. */
    private final class HandshakeFailureLogger extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext channel, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (!handshake.isSuccess() && !(handshake.cause() instanceof SSLException)) {
                    log.info("{}: disconnected during the TLS handshake on the HTTPS port", address(channel));
                } else if (!handshake.isSuccess() && !TlsFailure.isAlreadyLogged(handshake.cause())) {
                    log.warn(
                            "{}: TLS handshake failed on the HTTPS port: {}",
                            address(channel),
                            TlsFailure.reason(handshake.cause()));
                }
                channel.pipeline().replace(this, "door", new HttpProtocolDetector(capacity));
            }
            channel.fireUserEventTriggered(event);
        }
    }
}

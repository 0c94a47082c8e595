package io.millrace.kafka.net.http;

import io.millrace.common.SystemClock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.kafka.net.memory.ConnectionCapacity;
import io.millrace.security.tls.SocketPurpose;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.util.internal.PlatformDependent;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.net.TcpOption;
import io.vertx.core.transport.Transport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's Vert.x transport, which installs an {@link HttpsAcceptor} in front of HTTPS. It uses Linux epoll if Netty's
 * native library can be loaded, and the JDK selector otherwise. Thread-safe.
 */
public class GuardedTransport implements Transport {
    private static final Logger log = LoggerFactory.getLogger(GuardedTransport.class);

    private final boolean epoll = Epoll.isAvailable();
    private final HttpOutputGuard.SharedBudget httpOutput =
            new HttpOutputGuard.SharedBudget(PlatformDependent.maxDirectMemory() / 4);
    private final ConnectionCapacity capacity;

    /** Creates a transport for a process that is not a broker. */
    public GuardedTransport() {
        this(ConnectionCapacity.of(HeapBudget.ofThisJvm(), SystemClock.INSTANCE));
    }

    /**
     * Creates a transport for a broker.
     *
     * @param capacity limits the connections of the HTTP ports
     */
    public GuardedTransport(ConnectionCapacity capacity) {
        this.capacity = capacity;
        if (epoll) {
            log.debug("Using the epoll transport");
        } else {
            log.debug("Using the NIO transport, because epoll is unavailable: {}", reason());
        }
    }

    private static String reason() {
        return String.valueOf(Epoll.unavailabilityCause());
    }

    @Override
    public final String name() {
        return epoll ? "epoll" : "nio";
    }

    @Override
    public final boolean available() {
        return true;
    }

    @Override
    public final @Nullable Throwable unavailabilityCause() {
        return null;
    }

    @Override
    public final io.vertx.core.spi.transport.Transport implementation() {
        return epoll ? new GuardedEpoll() : new GuardedNio();
    }

    /** Configures the bootstrap for this broker's outbound sockets. */
    protected void prepare(TcpConfig options, Bootstrap client) {}

    /** Configures a socket that is about to connect. */
    protected void prepare(Channel opening) {}

    /** Configures a server socket and the connections that it will accept. */
    protected void prepare(TcpConfig options, ServerBootstrap server) {
        HttpsAcceptor.installGuards(options, server, capacity, httpOutput);
    }

    private ChannelFactory<Channel> prepared(ChannelFactory<? extends Channel> channels) {
        return () -> {
            Channel opening = channels.newChannel();
            prepare(opening);
            return opening;
        };
    }

    private final class GuardedEpoll extends EpollTransport {
        @Override
        public void configure(TcpConfig options, boolean domainSocket, Bootstrap client) {
            super.configure(withKernelDefaults(options), domainSocket, client);
            prepare(options, client);
        }

        @Override
        public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
            return prepared(super.channelFactory(domainSocket));
        }

        @Override
        public void configure(TcpConfig options, boolean domainSocket, ServerBootstrap server) {
            super.configure(withKernelDefaults(options), domainSocket, server);
            prepare(options, server);
        }

        /**
         * Removes the pseudo-timeout (see {@link SocketPurpose}), and the Vert.x defaults for options that are better left
         * to the kernel.
         */
        private static TcpConfig withKernelDefaults(TcpConfig options) {
            return new TcpConfig(options)
                    .setOption(TcpOption.USER_TIMEOUT, null)
                    .setOption(TcpOption.QUICKACK, null)
                    .setOption(TcpOption.CORK, null);
        }
    }

    private final class GuardedNio extends NioTransport {
        @Override
        public void configure(TcpConfig options, boolean domainSocket, Bootstrap client) {
            super.configure(options, domainSocket, client);
            prepare(options, client);
        }

        @Override
        public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
            return prepared(super.channelFactory(domainSocket));
        }

        @Override
        public void configure(TcpConfig options, boolean domainSocket, ServerBootstrap server) {
            super.configure(options, domainSocket, server);
            prepare(options, server);
        }
    }
}

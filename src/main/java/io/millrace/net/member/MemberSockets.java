package io.millrace.net.member;

import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.MemberKeys;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/**
 * The TLS that sockets between nodes get. Thread-safe: what it remembers is, and is forgotten when there is too
 * much of it.
 */
public final class MemberSockets {
    private static final int ADDRESSES_MAX = 10_000;
    private static final String PROTOCOL = "TLSv1.3";

    /** With the JVM's first compiler the JDK is four times as fast with the first one as with AES. */
    private static final List<String> FAST_FOR_JDK = List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256");

    private final boolean required;
    private volatile Contexts contexts;
    private final Set<InetSocketAddress> secured = ConcurrentHashMap.newKeySet();

    /** What new connections are made with, by who opens them. */
    private record Contexts(SslContext server, SslContext client) {
        static Contexts of(MemberKeys keys) throws UnusableKeysException {
            try {
                return new Contexts(
                        context(SslContextBuilder.forServer(keys.keyManagers()).clientAuth(ClientAuth.REQUIRE), keys),
                        context(
                                SslContextBuilder.forClient()
                                        .keyManager(keys.keyManagers())
                                        .endpointIdentificationAlgorithm(""),
                                keys));
            } catch (SSLException unusable) {
                throw new UnusableKeysException(
                        "Cannot initialize inter-broker TLS: " + unusable.getMessage(), unusable);
            }
        }
    }

    /** @param required false: nodes without TLS are served as well, and connected to without it */
    public MemberSockets(MemberKeys keys, boolean required) throws UnusableKeysException {
        this.required = required;
        this.contexts = Contexts.of(keys);
    }

    /** Takes new keys for the connections that are made from now on. */
    public void renew(MemberKeys keys) throws UnusableKeysException {
        contexts = Contexts.of(keys);
    }

    private static SslContext context(SslContextBuilder builder, MemberKeys keys)
            throws SSLException, UnusableKeysException {
        boolean boring = OpenSsl.isAvailable();
        return builder.trustManager(keys.trustManagers())
                .sslProvider(boring ? SslProvider.OPENSSL : SslProvider.JDK)
                .protocols(PROTOCOL)
                .ciphers(boring ? null : FAST_FOR_JDK)
                .build();
    }

    /** Another node has said that it takes TLS there. */
    public void isSecured(String host, int port) {
        if (secured.size() >= ADDRESSES_MAX) {
            secured.clear();
        }
        secured.add(new InetSocketAddress(host, port));
    }

    boolean isSecured(SocketAddress remote) {
        return required || secured.contains(remote);
    }

    /** Whether records can go from files to a socket as they are. */
    public static boolean isPlain(ChannelPipeline pipeline) {
        return pipeline.get(SslHandler.class) == null && pipeline.get(OptionalSslHandler.class) == null;
    }

    /** The first handler of a socket that another node has opened. */
    ChannelHandler accepted(ByteBufAllocator allocator) {
        SslContext server = contexts.server();
        return required ? server.newHandler(allocator) : new OptionalSslHandler(server);
    }

    ChannelHandler connecting(ByteBufAllocator allocator) {
        return contexts.client().newHandler(allocator);
    }
}

package io.millrace.cluster.tls;

import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.MemberKeys;
import io.millrace.security.tls.TlsProvider;
import io.millrace.security.transport.TlsFactory;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Provides TLS for inter-broker sockets. Thread-safe: its cache is thread-safe, and is cleared when it grows too large.
 */
public final class MemberSockets {
    private static final int ADDRESSES_MAX = 10_000;

    private final boolean required;
    private final TlsProvider provider;
    private final List<String> cipherSuites;
    private volatile TlsFactory.MemberContexts contexts;
    private volatile List<X509Certificate> certificates;
    private final Set<InetSocketAddress> secured = ConcurrentHashMap.newKeySet();

    /**
     * Creates the TLS contexts from the keys.
     *
     * @param required if false, plaintext connections from and to brokers without TLS are also allowed
     */
    public MemberSockets(MemberKeys keys, boolean required, TlsProvider provider, List<String> cipherSuites)
            throws UnusableKeysException {
        this.required = required;
        this.provider = provider;
        this.cipherSuites = List.copyOf(cipherSuites);
        this.contexts = TlsFactory.member(keys, provider, cipherSuites);
        this.certificates = keys.identity().path(keys.trustedCertificates());
    }

    /** Installs new keys for subsequent connections, if they pass a handshake. */
    public void reloadKeys(MemberKeys keys) throws UnusableKeysException {
        contexts = TlsFactory.member(keys, provider, cipherSuites);
        certificates = keys.identity().path(keys.trustedCertificates());
    }

    /** Returns the certificates that other brokers check. */
    public List<X509Certificate> certificates() {
        return certificates;
    }

    /** Records that another broker has announced TLS support at this address. */
    public void isSecured(String host, int port) {
        if (secured.size() >= ADDRESSES_MAX) {
            secured.clear();
        }
        secured.add(new InetSocketAddress(host, port));
    }

    public boolean isSecured(SocketAddress remote) {
        return required || secured.contains(remote);
    }

    /** Returns whether the socket is unencrypted, so that records can be sent with zero-copy. */
    public static boolean isPlain(ChannelPipeline pipeline) {
        return pipeline.get(SslHandler.class) == null && pipeline.get(OptionalSslHandler.class) == null;
    }

    /** Returns the first handler for an inbound socket from another broker. */
    public ChannelHandler inboundHandler(ByteBufAllocator allocator) {
        SslContext server = contexts.server();
        return required ? server.newHandler(allocator) : new OptionalSslHandler(server);
    }

    public ChannelHandler outboundHandler(ByteBufAllocator allocator) {
        return contexts.client().newHandler(allocator);
    }
}

package io.millrace.security.transport;

import io.millrace.security.keys.Identity;
import io.millrace.security.keys.PrincipalMapping;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.security.tls.TlsSettings;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.Map;
import java.util.function.Function;

/**
 * The TLS context of a Kafka listener or the HTTP port. Thread-safe: new connections use an immutable value held in a
 * volatile field, so reloading keys does not affect existing connections.
 */
public final class TlsPort {
    private final String name;
    private final boolean http2;
    private final PrincipalMapping principalMapping;
    private final Function<Identity, Map<String, Identity>> byHostName;

    /** Vert.x requires keys in its options, although it does not create the context. */
    private final KeyCertOptions initialKeys;

    private volatile SslContext context;

    /** Creates a port whose certificate does not depend on the host name that a client asks for. */
    public TlsPort(String name, TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        this(name, settings, keys, _ -> Map.of());
    }

    /**
     * Creates and tests the context.
     *
     * @param name the port's name in messages
     * @param byHostName returns what replaces a loaded identity for clients that ask for a host name
     */
    public TlsPort(
            String name, TlsSettings settings, LoadedKeys keys, Function<Identity, Map<String, Identity>> byHostName)
            throws UnusableKeysException {
        this.name = name;
        this.byHostName = byHostName;
        this.http2 = settings.http2();
        this.principalMapping = settings.principalMapping();
        this.initialKeys = KeyCertOptions.wrap(keys.keyManagers());
        this.context = TlsFactory.listener(
                name, settings, keys, byHostName.apply(keys.identities().getFirst()));
    }

    /** Installs new keys for subsequent connections, if they pass a handshake. */
    public void reloadKeys(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        context = TlsFactory.listener(
                name, settings, keys, byHostName.apply(keys.identities().getFirst()));
    }

    /** Returns the mapping from certificate subjects to principal names. */
    public PrincipalMapping principalMapping() {
        return principalMapping;
    }

    /** Returns the context for a new connection. */
    public SslContext context() {
        return context;
    }

    /** Makes a Vert.x server use the current context. */
    public void addTo(HttpServerOptions server) {
        server.setTcpUserTimeout(SocketPurpose.HTTPS.userTimeout());
        server.setSsl(true).setUseAlpn(http2).setKeyCertOptions(initialKeys).setSslEngineOptions(new CurrentContext());
    }

    /** Makes a Vert.x server discard the context that it has cached, after a reload. */
    public Future<?> refresh(HttpServer server) {
        return server.updateSSLOptions(new ServerSSLOptions().setUseAlpn(http2).setKeyCertOptions(initialKeys), true);
    }

    private final class CurrentContext extends SSLEngineOptions {
        @Override
        public SSLEngineOptions copy() {
            return this;
        }

        @Override
        public SslContextFactory sslContextFactory() {
            return TlsPort.this::context;
        }
    }
}

package io.millrace.http.server;

import io.millrace.security.keys.PrincipalMapping;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.ClientAuthMode;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.SocketPurpose;
import io.millrace.security.tls.TlsSettings;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.TrustOptions;
import java.security.cert.CertificateException;
import java.util.LinkedHashSet;
import java.util.function.UnaryOperator;

/** The TLS configuration of the HTTP port, in the form that Vert.x requires. Immutable. */
public final class HttpTls {
    private final ServerSSLOptions options;
    private final PrincipalMapping principalMapping;

    /**
     * Creates the configuration.
     *
     * @param forEngine see {@link LoadedKeys#trustManager}
     */
    public HttpTls(TlsSettings settings, LoadedKeys keys, UnaryOperator<CertificateException> forEngine)
            throws UnusableKeysException {
        principalMapping = settings.principalMapping();
        options = new ServerSSLOptions()
                .setClientAuth(clientAuth(settings.clientAuth()))
                .setKeyCertOptions(KeyCertOptions.wrap(keys.keyManagers()))
                .setEnabledSecureTransportProtocols(new LinkedHashSet<>(settings.protocols()));
        if (settings.clientAuth() != ClientAuthMode.NONE) {
            options.setTrustOptions(TrustOptions.wrap(keys.trustManager(forEngine)));
        }
        settings.cipherSuites().forEach(options::addEnabledCipherSuite);
    }

    private static ClientAuth clientAuth(ClientAuthMode clients) {
        return switch (clients) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.REQUEST;
            case REQUIRED -> ClientAuth.REQUIRED;
        };
    }

    /** Returns the mapping from certificate subjects to principals. */
    PrincipalMapping principalMapping() {
        return principalMapping;
    }

    ServerSSLOptions options() {
        return options;
    }

    void addTo(HttpServerOptions server) {
        server.setTcpUserTimeout(SocketPurpose.HTTPS.userTimeout());
        server.setSsl(true)
                .setClientAuth(options.getClientAuth())
                .setKeyCertOptions(options.getKeyCertOptions())
                .setTrustOptions(options.getTrustOptions())
                .setEnabledSecureTransportProtocols(options.getEnabledSecureTransportProtocols());
        options.getEnabledCipherSuites().forEach(server::addEnabledCipherSuite);
        if (OpenSSLEngineOptions.isAvailable()) {
            server.setSslEngineOptions(new OpenSSLEngineOptions());
        }
    }
}

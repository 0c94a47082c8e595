package io.millrace.security.transport;

import io.millrace.common.text.SocketErrorMessages;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.keys.ServerNameKeys;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.ClientAuthMode;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.MemberKeys;
import io.millrace.security.tls.TlsProvider;
import io.millrace.security.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates TLS contexts. It uses BoringSSL, which is faster, only where that behaves like the JDK's implementation. A
 * context with a key has completed a handshake before it is returned. Stateless.
 *
 * <p>A peer's certificate arrives after the implementation is chosen, and a peer whose key type BoringSSL does not
 * announce sends none. So a port that accepts certificates of unknown types needs the JDK.
 */
public final class TlsFactory {
    private static final Logger log = LoggerFactory.getLogger(TlsFactory.class);
    private static final ByteBufAllocator ALLOCATOR = UnpooledByteBufAllocator.DEFAULT;
    private static final int MAX_JDK_SESSIONS = 512;
    private static final ApplicationProtocolConfig HTTP_VERSIONS = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2",
            "http/1.1");

    static {
        // Renegotiation could change the principal of a connection. Kafka and BoringSSL reject it too.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        // A session must be resumed only in the context whose truststore admitted it. The cache belongs to one context.
        System.setProperty("jdk.tls.server.enableSessionTicketExtension", "false");
    }

    private TlsFactory() {}

    /** The contexts for the inbound and outbound connections of a cluster member. */
    public record MemberContexts(SslContext server, SslContext client) {}

    /** Builds contexts with one implementation, and tests them. */
    private interface Attempt<T> {
        T run(SslProvider provider) throws SSLException, UnusableKeysException;
    }

    /** Creates the context of a Kafka listener or the HTTP port. */
    static SslContext listener(String port, TlsSettings settings, LoadedKeys keys, Map<String, Identity> byHostName)
            throws UnusableKeysException {
        CipherSuites suites = CipherSuites.of(settings.protocols(), settings.cipherSuites());
        if (!suites.unknown().isEmpty()) {
            log.warn("{}: ignoring the unsupported cipher suites {} in ssl.cipher.suites", port, suites.unknown());
        }
        boolean mutual = settings.clientAuth() != ClientAuthMode.NONE;
        Optional<String> obstacle = obstacle(settings.provider(), mutual, "ssl.provider")
                .or(() -> BoringSsl.obstacle(keys.identities().stream().map(Identity::certificate), suites));
        return create(port, keys.identities(), obstacle, provider -> {
            SslContextBuilder builder = byHostName.isEmpty()
                    ? SslContextBuilder.forServer(keys.keyManagers())
                    : SslContextBuilder.forServer(
                            new ServerNameKeys(keys.identities().getFirst(), byHostName));
            if (settings.http2()) {
                builder.applicationProtocolConfig(HTTP_VERSIONS);
            }
            if (mutual) {
                builder.clientAuth(
                                settings.clientAuth() == ClientAuthMode.REQUIRED
                                        ? ClientAuth.REQUIRE
                                        : ClientAuth.OPTIONAL)
                        .trustManager(keys.trustManager(
                                provider == SslProvider.JDK ? refused -> refused : BoringSsl::withAlert));
            }
            SslContext server = build(builder, provider, suites);
            testEachProtocol(port, server, provider, keys.identities(), suites);
            return server;
        });
    }

    /** Creates the contexts for mutual TLS between brokers, whose host names are not verified. */
    public static MemberContexts member(MemberKeys keys, TlsProvider wanted, List<String> cipherSuites)
            throws UnusableKeysException {
        CipherSuites suites = CipherSuites.of(List.of(CipherSuites.TLS_1_3), cipherSuites);
        Optional<String> obstacle = obstacle(wanted, true, "cluster.tls.provider")
                .or(() -> BoringSsl.obstacle(
                        Stream.concat(keys.identity().chain().stream(), keys.trustedCertificates().stream()), suites));
        return create("inter-broker TLS", List.of(keys.identity()), obstacle, provider -> {
            SslContextBuilder server = SslContextBuilder.forServer(keys.keyManagers())
                    .trustManager(keys.trustManagers())
                    .clientAuth(ClientAuth.REQUIRE);
            SslContextBuilder client = SslContextBuilder.forClient()
                    .keyManager(keys.keyManagers())
                    .trustManager(keys.trustManagers())
                    .endpointIdentificationAlgorithm("");
            MemberContexts contexts =
                    new MemberContexts(build(server, provider, suites), build(client, provider, suites));
            handshake(contexts.client().newEngine(ALLOCATOR), contexts.server().newEngine(ALLOCATOR));
            return contexts;
        });
    }

    /** Returns BoringSSL for an outbound client, if it is available. The client must retry a failed handshake with the JDK. */
    public static Optional<SSLEngineOptions> nativeClientEngine() {
        return BoringSsl.isAvailable() ? Optional.of(new OpenSSLEngineOptions()) : Optional.empty();
    }

    private static Optional<String> obstacle(TlsProvider wanted, boolean mutual, String key) {
        if (wanted == TlsProvider.JDK) {
            return Optional.of(key + " selects it");
        }
        return wanted == TlsProvider.AUTO && mutual
                ? Optional.of("peers may have any type of key. If all their certificates and CAs have RSA, P-256 or"
                        + " P-384 keys, " + key + "=BoringSSL is faster")
                : Optional.empty();
    }

    private static <T> T create(String port, List<Identity> identities, Optional<String> obstacle, Attempt<T> attempt)
            throws UnusableKeysException {
        try {
            T created = attempt.run(obstacle.isEmpty() ? SslProvider.OPENSSL : SslProvider.JDK);
            obstacle.ifPresent(reason -> log.info("{}: using the JDK's TLS implementation, because {}", port, reason));
            return created;
        } catch (SSLException | IllegalArgumentException failed) {
            String cause = SocketErrorMessages.describe(failed);
            if (obstacle.isEmpty()) {
                return create(port, identities, Optional.of("BoringSSL failed a test handshake: " + cause), attempt);
            }
            X509Certificate certificate = identities.get(0).certificate();
            throw new UnusableKeysException(
                    "A test handshake with the " + BoringSsl.keyType(certificate) + " key of "
                            + Identity.subject(certificate) + " failed (" + cause + "), so no client could connect."
                            + " Use a key that the enabled TLS versions and cipher suites support.",
                    failed);
        }
    }

    private static SslContext build(SslContextBuilder builder, SslProvider provider, CipherSuites suites)
            throws SSLException {
        builder.sslProvider(provider).protocols(suites.protocols());
        return provider == SslProvider.JDK
                ? builder.ciphers(suites.enabled())
                        .sessionCacheSize(MAX_JDK_SESSIONS)
                        .build()
                : builder.ciphers(suites.enabled(), SupportedCipherSuiteFilter.INSTANCE)
                        .build();
    }

    /**
     * Connects a JDK client that trusts exactly the server's certificates. BoringSSL must pass with every version. The
     * JDK has no fallback, so one version is enough.
     */
    private static void testEachProtocol(
            String port, SslContext server, SslProvider provider, List<Identity> identities, CipherSuites suites)
            throws SSLException, UnusableKeysException {
        SSLContext clients = KeyStores.context(
                List.of(), identities.stream().map(Identity::certificate).toList());
        Map<String, String> failures = new TreeMap<>();
        for (String protocol : suites.protocols()) {
            SSLEngine client = clients.createSSLEngine();
            client.setUseClientMode(true);
            client.setEnabledProtocols(new String[] {protocol});
            client.setEnabledCipherSuites(suites.enabled().toArray(String[]::new));
            SSLEngine accepting = server.newEngine(ALLOCATOR);
            accepting.setWantClientAuth(accepting.getNeedClientAuth()); // The broker has no client's key.
            try {
                handshake(client, accepting);
            } catch (SSLException failed) {
                failures.put(protocol, SocketErrorMessages.describe(failed));
                if (provider != SslProvider.JDK
                        || failures.size() == suites.protocols().size()) {
                    throw failed;
                }
            }
        }
        failures.forEach((protocol, cause) -> log.warn(
                "{}: clients cannot use {} ({}). Check that the key type suits this version and ssl.cipher.suites.",
                port,
                protocol,
                cause));
    }

    private static void handshake(SSLEngine client, SSLEngine server) throws SSLException {
        try {
            LocalHandshake.run(client, server);
        } finally {
            ReferenceCountUtil.release(client);
            ReferenceCountUtil.release(server);
        }
    }
}

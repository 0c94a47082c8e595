package io.millrace.kafka.net.security;

import io.millrace.security.keys.PrincipalMapping;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.ClientAuthMode;
import io.millrace.security.tls.LoadedKeys;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.tls.UnknownAuthorityException;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.internal.tcnative.CertificateVerifier;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS context of one listener. Thread-safe: new connections use an immutable value held in a volatile field, so
 * reloading keys does not affect existing connections.
 */
public final class TlsPort {
    private static final Logger log = LoggerFactory.getLogger(TlsPort.class);

    /** With C1, the JDK runs these suites four times as fast as AES. */
    private static final List<String> JDK_PREFERRED_SUITES = List.of(
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    private static final Pattern TLS13_SUITE = Pattern.compile("TLS_(AES|CHACHA20)_.*");

    private final PrincipalMapping principalMapping;
    private volatile SslContext context;

    public TlsPort(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        this.principalMapping = settings.principalMapping();
        this.context = context(settings, keys);
    }

    /**
     * Returns whether BoringSSL is used. The first call loads it, which takes half a second of CPU time. Logs if it
     * cannot be loaded.
     */
    public static boolean isNative() {
        if (!OpenSsl.isAvailable()) {
            log.warn(
                    "Cannot load BoringSSL. Falling back to the JDK's TLS implementation, which"
                            + " has a tenth of the throughput. If the temporary directory is mounted noexec, set"
                            + " -Djava.io.tmpdir to another one. Cause: {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
        }
        return OpenSsl.isAvailable();
    }

    /** Installs new keys for subsequent connections. */
    public void reloadKeys(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        context = context(settings, keys);
    }

    private static SslContext context(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        boolean boring = OpenSsl.isAvailable();
        List<String> ciphers = settings.cipherSuites();
        if (boring
                && !ciphers.isEmpty()
                && ciphers.stream().noneMatch(suite -> isCompatible(suite, settings.protocols()))) {
            throw new UnusableKeysException("None of the cipher suites " + ciphers
                    + " (ssl.cipher.suites) is supported for " + settings.protocols()
                    + " (ssl.enabled.protocols), so no client could connect. Leave ssl.cipher.suites unset to"
                    + " enable the default secure suites.");
        }
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(keys.keyManagers())
                    .sslProvider(boring ? SslProvider.OPENSSL : SslProvider.JDK)
                    .protocols(settings.protocols())
                    .clientAuth(clientAuth(settings.clientAuth()));
            if (settings.clientAuth() != ClientAuthMode.NONE) {
                builder.trustManager(keys.trustManager(TlsPort::withAlert));
            }
            if (!ciphers.isEmpty() || !boring) {
                builder.ciphers(
                        ciphers.isEmpty() ? JDK_PREFERRED_SUITES : ciphers, SupportedCipherSuiteFilter.INSTANCE);
            }
            return builder.build();
        } catch (SSLException | IllegalArgumentException unusable) {
            throw new UnusableKeysException("Cannot initialize TLS: " + unusable.getMessage(), unusable);
        }
    }

    /** Returns whether a cipher suite works with any of these TLS versions. TLS 1.3 has its own suites. */
    private static boolean isCompatible(String suite, List<String> protocols) {
        String version = TLS13_SUITE.matcher(suite).matches() ? "TLSv1.3" : "TLSv1.2";
        return OpenSsl.isCipherSuiteAvailable(suite) && protocols.contains(version);
    }

    /**
     * BoringSSL derives the alert for the client from the exception's error code. Without a code it sends
     * internal_error.
     */
    public static CertificateException withAlert(CertificateException refused) {
        return refused instanceof UnknownAuthorityException
                ? new OpenSslCertificateException(
                        refused.getMessage(), refused, CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY)
                : refused;
    }

    private static ClientAuth clientAuth(ClientAuthMode clients) {
        return switch (clients) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
    }

    /** Returns the mapping from certificate subjects to principal names. */
    public PrincipalMapping principalMapping() {
        return principalMapping;
    }

    /** Returns the first handler for a new socket. */
    public ChannelHandler newDetector(Peer peer) {
        return new TlsDetector(context, peer);
    }
}

package io.millrace.net;

import io.millrace.security.keys.PrincipalMapping;
import io.millrace.security.keys.UnusableKeysException;
import io.millrace.security.tls.ClientCertificates;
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
 * TLS of one listener. Thread-safe: what new connections are made with is one immutable value behind a volatile reference, so that
 * new keys disturb nobody who is connected.
 */
public final class TlsPort {
    private static final Logger log = LoggerFactory.getLogger(TlsPort.class);

    /** With the JVM's first compiler the JDK is four times as fast with these as with AES. */
    private static final List<String> FAST_FOR_JDK = List.of(
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    private static final Pattern OF_VERSION_13 = Pattern.compile("TLS_(AES|CHACHA20)_.*");

    private final PrincipalMapping names;
    private volatile SslContext context;

    public TlsPort(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        this.names = settings.names();
        this.context = context(settings, keys);
    }

    /** Whether BoringSSL does the work; loads it, which takes half a second of processor time once. Says so when it cannot. */
    public static boolean isNative() {
        if (!OpenSsl.isAvailable()) {
            log.warn(
                    "Cannot load BoringSSL on this platform. Falling back to the JDK's TLS implementation, which"
                            + " has a tenth of the throughput: {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
        }
        return OpenSsl.isAvailable();
    }

    /** Takes new keys for the connections that are made from now on. */
    public void renew(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        context = context(settings, keys);
    }

    private static SslContext context(TlsSettings settings, LoadedKeys keys) throws UnusableKeysException {
        boolean boring = OpenSsl.isAvailable();
        List<String> ciphers = settings.cipherSuites();
        if (boring && !ciphers.isEmpty() && ciphers.stream().noneMatch(suite -> fits(suite, settings.protocols()))) {
            throw new UnusableKeysException("None of the cipher suites " + ciphers
                    + " (ssl.cipher.suites) is supported for " + settings.protocols()
                    + " (ssl.enabled.protocols), so no client could connect. Leave ssl.cipher.suites unset to"
                    + " enable the default secure suites.");
        }
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(keys.keyManagers())
                    .sslProvider(boring ? SslProvider.OPENSSL : SslProvider.JDK)
                    .protocols(settings.protocols())
                    .clientAuth(clientAuth(settings.clients()));
            if (settings.clients() != ClientCertificates.NONE) {
                builder.trustManager(keys.trustManager(TlsPort::withAlert));
            }
            if (!ciphers.isEmpty() || !boring) {
                builder.ciphers(ciphers.isEmpty() ? FAST_FOR_JDK : ciphers, SupportedCipherSuiteFilter.INSTANCE);
            }
            return builder.build();
        } catch (SSLException | IllegalArgumentException unusable) {
            throw new UnusableKeysException("Cannot initialize TLS: " + unusable.getMessage(), unusable);
        }
    }

    /** Whether a cipher suite can be used with one of these versions of TLS; version 1.3 has suites of its own. */
    private static boolean fits(String suite, List<String> protocols) {
        String version = OF_VERSION_13.matcher(suite).matches() ? "TLSv1.3" : "TLSv1.2";
        return OpenSsl.isCipherSuiteAvailable(suite) && protocols.contains(version);
    }

    /** What BoringSSL tells a client is in the number of an exception; without one it speaks of an internal error. */
    public static CertificateException withAlert(CertificateException refused) {
        return refused instanceof UnknownAuthorityException
                ? new OpenSslCertificateException(
                        refused.getMessage(), refused, CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY)
                : refused;
    }

    private static ClientAuth clientAuth(ClientCertificates clients) {
        return switch (clients) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
    }

    /** What owners of certificates are called here. */
    PrincipalMapping names() {
        return names;
    }

    /** The first handler of a new socket. */
    ChannelHandler door(Peer peer) {
        return new TlsDoor(context, peer);
    }
}

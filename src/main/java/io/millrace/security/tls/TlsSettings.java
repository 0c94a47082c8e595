package io.millrace.security.tls;

import io.millrace.common.Secret;
import io.millrace.common.config.PortConfig;
import io.millrace.common.config.key.PortKeys;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.KeySource;
import io.millrace.security.keys.PrincipalMapping;
import java.util.List;
import java.util.Locale;

/**
 * The TLS config of one listener, from Kafka's {@code ssl.*} keys. Immutable.
 *
 * @param keys the broker's key store
 * @param trust the trust store for client certificates; empty for the one in {@code javax.net.ssl.trustStore}
 * @param cipherSuites empty for all secure suites
 * @param http2 whether the handshake offers HTTP/2
 */
public record TlsSettings(
        KeySource keys,
        KeySource trust,
        ClientAuthMode clientAuth,
        PrincipalMapping principalMapping,
        List<String> protocols,
        List<String> cipherSuites,
        TlsProvider provider,
        boolean allowDnChanges,
        boolean allowSanChanges,
        boolean http2) {
    public TlsSettings {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }

    /**
     * Reads the TLS config of a listener.
     *
     * @param hasLogin whether clients also authenticate with credentials; if so, only a listener-specific config
     *     requests client certificates
     * @throws IllegalArgumentException if a principal mapping rule is invalid
     */
    public static TlsSettings of(PortConfig port, boolean hasLogin) {
        String clients = hasLogin
                ? port.explicitValue("ssl.client.auth").orElse("none")
                : port.text("ssl.client.auth").orElse("none");
        return new TlsSettings(
                keys(port),
                trust(port),
                ClientAuthMode.valueOf(clients.trim().toUpperCase(Locale.ROOT)),
                PrincipalMapping.of(port.text("ssl.principal.mapping.rules").orElse("DEFAULT")),
                port.texts("ssl.enabled.protocols"),
                port.texts("ssl.cipher.suites"),
                TlsProvider.of(port.text("ssl.provider").orElse("")),
                port.flag("ssl.allow.dn.changes"),
                port.flag("ssl.allow.san.changes"),
                port.prefix().equals(PortKeys.HTTP) && port.flag("tls.http2"));
    }

    /** Returns these settings with a key that is only in memory. */
    public TlsSettings withIdentity(Identity identity) {
        KeySource inline = new KeySource(
                keys.prefix(),
                "",
                "",
                Secret.NONE,
                Secret.NONE,
                Secret.of(identity.keyPem()),
                identity.certificatesPem());
        return new TlsSettings(
                inline,
                trust,
                clientAuth,
                principalMapping,
                protocols,
                cipherSuites,
                provider,
                allowDnChanges,
                allowSanChanges,
                http2);
    }

    private static KeySource keys(PortConfig port) {
        return new KeySource(
                prefix(port, "ssl.keystore"),
                port.text("ssl.keystore.type").orElse(""),
                location(port, "ssl.keystore.location", "ssl.keystore.key"),
                port.secret("ssl.keystore.password"),
                port.secret("ssl.key.password"),
                port.secret("ssl.keystore.key"),
                port.secret("ssl.keystore.certificate.chain").reveal());
    }

    private static KeySource trust(PortConfig port) {
        return new KeySource(
                prefix(port, "ssl.truststore"),
                port.text("ssl.truststore.type").orElse(""),
                location(port, "ssl.truststore.location", "ssl.truststore.certificates"),
                port.secret("ssl.truststore.password"),
                Secret.NONE,
                Secret.NONE,
                port.secret("ssl.truststore.certificates").reveal());
    }

    /** PEM text that is set for this port overrides a file that is set for all ports. */
    private static String location(PortConfig port, String file, String inline) {
        boolean overridden = port.explicitValue(file).isEmpty()
                && !port.secret(inline).isEmpty()
                && port.explicitValue(inline).isPresent();
        return overridden ? "" : port.text(file).orElse("");
    }

    private static String prefix(PortConfig port, String store) {
        return port.nameOf(store + ".location").replace(".location", "");
    }
}

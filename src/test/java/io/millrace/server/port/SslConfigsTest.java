package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.tls.KeyReloader;
import io.millrace.security.tls.TlsSettings;
import io.millrace.security.transport.BoringSsl;
import io.millrace.security.transport.LocalHandshake;
import io.millrace.testkit.LogCapture;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each {@code ssl.*} config changes what a handshake with a listener yields. */
class SslConfigsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration LIFE = Duration.ofDays(36_500);
    private static final CertificateAuthority CA = CertificateAuthority.create("ca", NOW, LIFE);
    private static final CertificateAuthority OTHER_CA = CertificateAuthority.create("other", NOW, LIFE);
    private static final Identity BROKER = CA.issue("broker", List.of("a.example"), NOW, LIFE);
    private static final Identity ANN = CA.issue("Ann", List.of(), NOW, LIFE);
    private static final String PREFIX = "listener.name.ssl.";

    private final Path home;
    private final SSLContext client = KeyStores.context(List.of(ANN), List.of(CA.certificate()));
    private BrokerConfig config = BrokerConfig.defaults().with("listeners", "SSL://127.0.0.1:0");

    @Retention(RetentionPolicy.RUNTIME)
    @interface Covers {
        String[] value();
    }

    SslConfigsTest(@TempDir Path home) throws Exception {
        this.home = home;
        useKey(BROKER);
        set("ssl.truststore.location", file(Identity.pem(CA.certificate())));
    }

    @Test
    void everyConfigHasATest() {
        List<String> covered = Stream.of(getClass().getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(Covers.class)))
                .flatMap(covers -> Stream.of(covers.value()))
                .toList();

        assertThat(ConfigTable.BROKER.keys().stream().map(ConfigKey::name).filter(name -> name.startsWith("ssl.")))
                .hasSameElementsAs(covered);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keystore.type",
                "ssl.keystore.password",
                "ssl.key.password",
                "ssl.truststore.type",
                "ssl.truststore.password"
            })
    @Covers({
        "ssl.keystore.type",
        "ssl.keystore.password",
        "ssl.key.password",
        "ssl.truststore.type",
        "ssl.truststore.password"
    })
    void opensAStoreOnlyWithItsTypeAndPasswords(String key) throws Exception {
        KeyStore store = KeyStore.getInstance("JCEKS");
        store.load(null, null);
        store.setKeyEntry(
                "key", BROKER.key(), "of-key".toCharArray(), BROKER.chain().toArray(X509Certificate[]::new));
        store.setCertificateEntry("ca", CA.certificate());
        try (OutputStream out = Files.newOutputStream(home.resolve("store"))) {
            store.store(out, "of-store".toCharArray());
        }
        for (String prefix : List.of("ssl.keystore.", "ssl.truststore.")) {
            set(prefix + "location", home.resolve("store").toString());
            set(prefix + "type", "JCEKS");
            set(prefix + "password", "of-store");
        }
        set("ssl.key.password", "of-key");
        set("ssl.client.auth", "required");
        assertThat(connect(port()).getPeerPrincipal()).hasToString("CN=Ann");

        set(key, "wrong");

        assertThatThrownBy(this::port).hasMessageContaining("Cannot enable TLS for listener SSL");
    }

    @Test
    @Covers({"ssl.keystore.key", "ssl.keystore.certificate.chain"})
    void inlineKeyOfAListenerOverridesTheCommonFile() throws Exception {
        Identity inline = CA.issue("inline", List.of(), NOW, LIFE);
        set(PREFIX + "ssl.keystore.key", inline.keyPem());
        set(PREFIX + "ssl.keystore.certificate.chain", inline.certificatesPem());

        assertThat(connect(port()).getLocalPrincipal()).hasToString("CN=inline");
    }

    @Test
    @Covers("ssl.truststore.certificates")
    void inlineCaOfAListenerOverridesTheCommonFile() throws Exception {
        set("ssl.client.auth", "required");
        set(PREFIX + "ssl.truststore.certificates", Identity.pem(OTHER_CA.certificate()));

        assertRejected(port());
    }

    @ParameterizedTest
    @CsvSource({"SunJSSE, TLSv1.2", "SunJSSE, TLSv1.3", "BoringSSL, TLSv1.2", "BoringSSL, TLSv1.3"})
    @Covers({"ssl.truststore.location", "ssl.enabled.protocols"})
    void clientOfARemovedCaCannotResumeItsSession(String provider, String protocol) throws Exception {
        set("ssl.client.auth", "required");
        set("ssl.provider", provider);
        set("ssl.enabled.protocols", protocol);
        EncryptedPort port = port();
        assertThat(connect(port).getProtocol()).isEqualTo(protocol);

        set("ssl.truststore.location", file(Identity.pem(OTHER_CA.certificate())));
        port.reloadIfChanged(config);

        assertRejected(port);
    }

    @Test
    void trustsNoClientWithoutATruststore() throws Exception {
        set("ssl.client.auth", "required");
        set("ssl.truststore.location", "");

        assertThatThrownBy(() -> connect(port())).hasMessageContaining("ssl.truststore.location");
    }

    @Test
    @Covers({"ssl.client.auth", "ssl.principal.mapping.rules"})
    void identifiesAClientOnlyIfItsCertificateIsRequested() throws Exception {
        assertThatThrownBy(connect(port())::getPeerPrincipal).isInstanceOf(SSLPeerUnverifiedException.class);
        set("ssl.client.auth", "requested");
        set("ssl.principal.mapping.rules", "RULE:CN=(.*)/$1/U");

        EncryptedPort port = port();

        assertThat(port.tls()
                        .principalMapping()
                        .name(connect(port).getPeerPrincipal().getName()))
                .contains("ANN");
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_CHACHA20_POLY1305_SHA256, TLS_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384, TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384",
        "ECDHE-ECDSA-AES128-GCM-SHA256, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
    })
    @Covers("ssl.cipher.suites")
    void negotiatesTheConfiguredSuite(String configured, String negotiated) throws Exception {
        set("ssl.cipher.suites", configured);

        assertThat(connect(port()).getCipherSuite()).isEqualTo(negotiated);
    }

    @ParameterizedTest
    @CsvSource({"'', none, false", "'', requested, true", "BoringSSL, required, false", "SunJSSE, none, true"})
    @Covers("ssl.provider")
    void selectsTheImplementation(String provider, String clientAuth, boolean jdk) throws Exception {
        set("ssl.provider", provider);
        set("ssl.client.auth", clientAuth);

        assertThat(port().tls().context() instanceof JdkSslContext).isEqualTo(jdk || !BoringSsl.isAvailable());
    }

    @ParameterizedTest
    @CsvSource({"ssl.allow.dn.changes, renamed, a.example", "ssl.allow.san.changes, broker, b.example"})
    @Covers({"ssl.keystore.location", "ssl.allow.dn.changes", "ssl.allow.san.changes"})
    void reloadsADifferentNameOnlyIfAllowed(String key, String subject, String host) throws Exception {
        EncryptedPort port = port();
        Identity renamed = CA.issue(subject, List.of(host), NOW, LIFE);
        useKey(renamed);
        port.reloadIfChanged(config);
        assertThat(connect(port).getLocalCertificates()[0]).isEqualTo(BROKER.certificate());

        port.reloadIfChanged(config.with(key, "true"));

        assertThat(connect(port).getLocalCertificates()[0]).isEqualTo(renamed.certificate());
    }

    @Test
    void neitherStartsNorReloadsWithAKeyThatFailsAHandshake() throws Exception {
        EncryptedPort port = port();
        useKey(CA.issue("broker", List.of("a.example"), NOW, LIFE));
        set("ssl.cipher.suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");

        try (LogCapture log = new LogCapture(KeyReloader.class)) {
            port.reloadIfChanged(config);

            assertThat(log.messages()).singleElement().asString().contains("keeping the previous", "P-256");
        }
        assertThat(connect(port).getLocalCertificates()[0]).isEqualTo(BROKER.certificate());
        assertThatThrownBy(this::port).hasMessageContainingAll("P-256", "no client could connect");
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.client.auth, required",
        "ssl.provider, Conscrypt",
        "ssl.keystore.key, text",
        "ssl.truststore.certificates, text",
        "ssl.cipher.suites, TLS_AES_256_GCM_SHA384"
    })
    void warnsAboutAConfigThatOthersOverride(String key, String value) {
        set("listeners", "SASL_SSL://127.0.0.1:0");
        set("cluster.ca", "ca.pem");

        assertThat(IneffectiveTlsConfigs.warnings(config.with(key, value)))
                .singleElement()
                .asString()
                .startsWith(key + " has no effect");
    }

    private void set(String key, String value) {
        config = config.with(key, value);
    }

    private void useKey(Identity identity) throws IOException {
        set("ssl.keystore.location", file(identity.keyPem() + identity.certificatesPem()));
    }

    private String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(home, "", ".pem"), text).toString();
    }

    private EncryptedPort port() throws IOException {
        return new EncryptedPort(
                "listener SSL",
                config,
                now -> TlsSettings.of(now.of(now.listeners().get(0)), false),
                false,
                SystemClock.INSTANCE);
    }

    private void assertRejected(EncryptedPort port) {
        assertThatThrownBy(() -> connect(port)).isInstanceOf(SSLException.class);
    }

    /** Returns the server's session. The client tries to resume its previous one. */
    private SSLSession connect(EncryptedPort port) throws SSLException {
        SSLEngine engine = client.createSSLEngine("a.example", 9093);
        engine.setUseClientMode(true);
        SSLEngine server = port.tls().context().newEngine(UnpooledByteBufAllocator.DEFAULT);
        LocalHandshake.run(engine, server);
        return server.getSession();
    }
}

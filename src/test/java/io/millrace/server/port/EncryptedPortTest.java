package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.security.keys.KeyStores;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.security.tls.TlsSettings;
import io.millrace.testkit.LogCapture;
import io.millrace.testkit.ManualClock;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedPortTest {
    private final ManualClock clock = new ManualClock(1_700_000_000_000L);
    private final GeneratedSecrets secrets;
    private final BrokerConfig config;

    EncryptedPortTest(@TempDir Path directory) {
        this.secrets = new GeneratedSecrets(directory);
        this.config = BrokerConfig.defaults()
                .with("listeners", "SASL_SSL://:9092")
                .with("advertised.listeners", "SASL_SSL://mr1.example:9092")
                .with("security.secrets.dir", directory.toString());
    }

    private EncryptedPort open() throws IOException {
        return open(config);
    }

    private EncryptedPort open(BrokerConfig startup) throws IOException {
        return new EncryptedPort(
                "listener",
                startup,
                now -> TlsSettings.of(now.of(now.listeners().get(0)), true),
                true,
                clock);
    }

    @Test
    void renewsAGeneratedCertificateBeforeItExpires() throws Exception {
        secrets.createShared(secrets, "mr1.example:9092", Instant.ofEpochMilli(clock.nowMs()));
        EncryptedPort port = open();

        for (int month = 0; month < 60; month++) {
            clock.advanceMs(Duration.ofDays(30).toMillis());
            port.reloadIfChanged(config);

            X509Certificate presented = port.certificates().get(0);
            presented.verify(secrets.authority().certificate().getPublicKey());
            assertThat(presented.getNotAfter().toInstant())
                    .isAfter(Instant.ofEpochMilli(clock.nowMs()).plus(Duration.ofDays(365)));
            assertThat(presented.getSubjectAlternativeNames()).contains(List.of(2, "mr1.example"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BoringSSL", "SunJSSE"})
    void aClientThatAsksForAHostNameGetsACertificateWithNoOther(String provider) throws Exception {
        clock.advanceMs(System.currentTimeMillis() - clock.nowMs());
        secrets.createShared(secrets, "mr1.example:9092", Instant.ofEpochMilli(clock.nowMs()));
        EncryptedPort port = open(config.with("ssl.provider", provider));

        assertThat(presentedTo(port, "MR1.example").getSubjectAlternativeNames())
                .containsExactly(List.of(2, "mr1.example"));
        assertThat(presentedTo(port, "other.example"))
                .isEqualTo(port.certificates().get(0));
        assertThat(presentedTo(port, "127.0.0.1")).isEqualTo(port.certificates().get(0));
    }

    private X509Certificate presentedTo(EncryptedPort port, String host) throws Exception {
        SSLEngine engine = KeyStores.context(
                        List.of(), List.of(secrets.authority().certificate()))
                .createSSLEngine(host, 443);
        engine.setUseClientMode(true);
        EmbeddedChannel client = new EmbeddedChannel(new SslHandler(engine));
        EmbeddedChannel server = new EmbeddedChannel(port.tls().context().newHandler(UnpooledByteBufAllocator.DEFAULT));
        try {
            while (!client.outboundMessages().isEmpty()
                    || !server.outboundMessages().isEmpty()) {
                EmbeddedChannel sender = client.outboundMessages().isEmpty() ? server : client;
                (sender.equals(client) ? server : client).writeInbound(sender.<Object>readOutbound());
            }
            return (X509Certificate) engine.getSession().getPeerCertificates()[0];
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    @Test
    void aRestartKeepsTheCertificateUnlessTheNamesChange() throws Exception {
        secrets.createShared(secrets, "mr1.example:9092", Instant.ofEpochMilli(clock.nowMs()));
        X509Certificate first = open().certificates().get(0);
        clock.advanceMs(Duration.ofDays(400).toMillis());

        assertThat(open().certificates().get(0)).isEqualTo(first);

        X509Certificate renamed = open(config.with("advertised.listeners", "SASL_SSL://mr2.example:9092"))
                .certificates()
                .get(0);
        assertThat(renamed.getPublicKey()).isNotEqualTo(first.getPublicKey());
        assertThat(renamed.getSerialNumber()).isNotEqualTo(first.getSerialNumber());
    }

    @ParameterizedTest
    @CsvSource({"-7301, certificate_expired, expired on", "30, certificate_not_yet_valid, is not valid until"})
    void namesACaThatClientsReject(int createdDays, String alert, String defect) throws Exception {
        secrets.createShared(
                secrets, "mr1.example:9092", Instant.ofEpochMilli(clock.nowMs()).plus(Duration.ofDays(createdDays)));

        try (LogCapture log = new LogCapture(EncryptedPort.class)) {
            CertificateExpiry expiry = new CertificateExpiry(Map.of("HTTP", open()::certificates), clock);

            assertThat(log.messages()).singleElement().asString().contains(defect);
            assertThat(expiry.current()).singleElement().satisfies(raised -> {
                assertThat(raised.kind()).isEqualTo(alert);
                assertThat(raised.message()).contains("CA certificate", defect);
            });
        }
    }

    @Test
    void warnsIfEveryoneCanReadTheCa() throws Exception {
        secrets.createShared(secrets, "mr1.example:9092", Instant.ofEpochMilli(clock.nowMs()));
        Files.setPosixFilePermissions(secrets.directory(), PosixFilePermissions.fromString("rwxr-xr-x"));
        try (LogCapture log = new LogCapture(EncryptedPort.class)) {
            open();
            assertThat(log.messages()).isEmpty();

            Files.setPosixFilePermissions(
                    secrets.directory().resolve("authority.pem"), PosixFilePermissions.fromString("rw-r--r--"));
            open();

            assertThat(log.messages()).singleElement().asString().contains("chmod");
        }
    }

    @Test
    void namesAMissingCa() {
        assertThatThrownBy(this::open).hasMessageContainingAll("security.secrets.dir", "authority.pem");
    }
}

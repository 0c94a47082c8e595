package io.millrace.security.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.millrace.common.Secret;
import io.millrace.security.transport.LocalHandshake;
import io.millrace.testkit.OpenSsl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
class CertificateAuthorityTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void opensslFindsNothingWrongWithCertificates(int years, @TempDir Path directory) throws Exception {
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("Müller & Söhne", now, YEAR.multipliedBy(years));
        Identity node = authority.issue(
                "node 1", List.of("localhost", "10.0.0.5", "::1", "*.example.org"), now, YEAR.multipliedBy(years));
        Files.writeString(directory.resolve("ca.pem"), Identity.pem(authority.certificate()));
        Files.writeString(directory.resolve("node.pem"), node.certificatesPem() + node.keyPem());
        OpenSsl openssl = new OpenSsl(directory);

        String verdict = openssl.run(
                "verify -x509_strict -purpose sslserver -verify_hostname localhost -CAfile ca.pem node.pem");
        String address =
                openssl.run("verify -x509_strict -purpose sslclient -verify_ip 10.0.0.5 -CAfile ca.pem node.pem");
        String text = openssl.run("x509 -in node.pem -noout -text -nameopt utf8,sep_comma_plus");

        assertThat(verdict + address).isEqualTo("node.pem: OKnode.pem: OK");
        assertThat(text)
                .contains("Issuer: CN=Müller & Söhne", "Subject: CN=node 1", "DNS:localhost", "IP Address:10.0.0.5")
                .contains("IP Address:0:0:0:0:0:0:0:1", "DNS:*.example.org");
        assertThat(openssl.run("pkey -in node.pem -check -noout")).contains("Key is valid");
    }

    @ParameterizedTest
    @CsvSource({
        "mr1.example, true",
        "app, true",
        "10.0.0.5, true",
        "bank.example, false",
        "bank.app, false",
        "www.mr1.example, false",
        "10.0.0.6, false",
        "::2, false"
    })
    void aLimitedCertificateAcceptsOnlyItsNames(String name, boolean accepted, @TempDir Path directory)
            throws Exception {
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("ca", now, YEAR);
        X509Certificate limited = authority.certificateLimitedTo(List.of("mr1.example", "app", "10.0.0.5"));
        Files.writeString(directory.resolve("ca.pem"), Identity.pem(limited));
        Files.writeString(
                directory.resolve("node.pem"),
                authority.issue("node", List.of(name), now, YEAR).certificatesPem());

        Throwable error = catchThrowable(
                () -> new OpenSsl(directory).run("verify -x509_strict -purpose sslserver -CAfile ca.pem node.pem"));

        if (accepted) {
            assertThat(error).isNull();
        } else {
            assertThat(error).hasMessageContaining("subtree violation");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:00Z", "2049-12-31T23:59:59Z", "2050-01-02T00:00:00Z"})
    void keepsTheValidityOnBothSidesOf2050(Instant now) {
        X509Certificate certificate =
                CertificateAuthority.create("ca", now, YEAR).certificate();

        assertThat(certificate.getNotBefore().toInstant()).isEqualTo(now.minus(Duration.ofDays(1)));
        assertThat(certificate.getNotAfter().toInstant()).isEqualTo(now.plus(YEAR));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa:2048",
                "ed25519",
                "ec -pkeyopt ec_paramgen_curve:P-256",
                "ec -pkeyopt ec_paramgen_curve:P-384"
            })
    void repeatsACertificateWithEveryKindOfCa(String kind, @TempDir Path directory) throws Exception {
        OpenSsl openssl = new OpenSsl(directory);
        openssl.run("req -x509 -newkey " + kind + " -nodes -keyout own.key -out own.crt -days 9 -subj /CN=own");
        String pem = Files.readString(directory.resolve("own.crt")) + Files.readString(directory.resolve("own.key"));
        Instant start = Instant.now();

        Identity first = CertificateAuthority.read("own", pem)
                .get(0)
                .issueRepeatably("a", List.of("localhost"), start, Duration.ofDays(1));
        Identity again = CertificateAuthority.read("own", pem)
                .get(0)
                .issueRepeatably("a", List.of("localhost"), start, Duration.ofDays(1));

        assertThat(again).isEqualTo(first);
        assertThat(Identity.isKeyPair(first.key(), first.certificate().getPublicKey()))
                .isTrue();
        Files.writeString(directory.resolve("leaf.pem"), first.certificatesPem());
        assertThat(openssl.run("verify -CAfile own.crt leaf.pem")).isEqualTo("leaf.pem: OK");
    }

    @Test
    void certificatesServeBothSidesOfAHandshake() throws Exception {
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("authority", now, YEAR);
        SSLEngine server = engine(authority, authority.issue("server", List.of("localhost"), now, YEAR));
        SSLEngine client = engine(authority, authority.issue("ann", List.of(), now, YEAR));
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);
        client.setUseClientMode(true);
        SSLParameters strict = client.getSSLParameters();
        strict.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(strict);

        LocalHandshake.run(client, server);

        assertThat(server.getSession().getPeerPrincipal().getName()).isEqualTo("CN=ann");
        assertThat(client.getHandshakeStatus()).isEqualTo(HandshakeStatus.NOT_HANDSHAKING);
    }

    @Test
    void isReadBackWithAllThatItMaySign() throws Exception {
        Instant now = Instant.now();
        CertificateAuthority first = CertificateAuthority.create("first", now, YEAR);
        CertificateAuthority second = CertificateAuthority.create("second", now, YEAR);
        String both = first.secretPem() + second.secretPem();
        Identity member = first.issue("member", List.of(), now, YEAR);

        List<CertificateAuthority> read = CertificateAuthority.read("ca.pem", both);

        assertThat(read).containsExactly(first, second);
        read.get(1)
                .issue("x", List.of(), now, YEAR)
                .certificate()
                .verify(second.certificate().getPublicKey());
        assertThatThrownBy(() -> CertificateAuthority.read("node.pem", member.certificatesPem() + member.keyPem()))
                .hasMessageContainingAll("CN=member", "node.pem", "not a CA certificate");
    }

    @Test
    void signsWithTheRsaKeysOfOthersToo(@TempDir Path directory) throws Exception {
        OpenSsl openssl = new OpenSsl(directory);
        openssl.run("req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -days 9 -subj /O=Example/CN=Example");
        String pem = Files.readString(directory.resolve("ca.pem")) + Files.readString(directory.resolve("ca.key"));

        Identity node = CertificateAuthority.read("ca.pem", pem)
                .get(0)
                .issue("node", List.of("localhost"), Instant.now(), Duration.ofDays(8));

        Files.writeString(directory.resolve("node.pem"), node.certificatesPem());
        assertThat(openssl.run("verify -CAfile ca.pem node.pem")).isEqualTo("node.pem: OK");
    }

    private static SSLEngine engine(CertificateAuthority authority, Identity identity) throws Exception {
        List<Identity> again = PemText.of("again", identity.keyPem() + identity.certificatesPem())
                .identities(Secret.NONE);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                KeyStores.keyManagers(again).getKeyManagers(),
                KeyStores.trustManagers(List.of(authority.certificate())).getTrustManagers(),
                null);
        return context.createSSLEngine("localhost", 1);
    }
}

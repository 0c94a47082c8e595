package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.alert.LocalAlert;
import io.millrace.security.keys.CertificateAuthority;
import io.millrace.security.keys.Identity;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.ManualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateExpiryTest {
    private final Instant now = Instant.now();
    private final CertificateAuthority authority = CertificateAuthority.create("ca", now, Duration.ofDays(999));

    @ParameterizedTest
    @CsvSource({
        "365, 31, ''",
        "365, 29, certificate_expiring",
        "90, 29, ''",
        "90, 17, certificate_expiring",
        "90, -1, certificate_expired",
        "950, 955, certificate_not_yet_valid"
    })
    void raisesAlertUntilTheCertificateIsRenewed(int lifetimeDays, int remainingDays, String kind) {
        AtomicReference<List<X509Certificate>> identities = new AtomicReference<>(List.of(
                issue(900, 900).certificate(),
                issue(remainingDays, lifetimeDays).certificate()));
        CertificateExpiry expiry =
                new CertificateExpiry(Map.of("HTTP", identities::get), new ManualClock(now.toEpochMilli()));

        List<LocalAlert> alerts = expiry.current();

        assertThat(alerts).extracting(LocalAlert::kind).isEqualTo(kind.isEmpty() ? List.of() : List.of(kind));
        identities.set(List.of(issue(lifetimeDays, lifetimeDays).certificate()));
        assertThat(expiry.current()).isEmpty();
    }

    @Test
    void brokerServesTheAlertAndTheMetricsOfThePrometheusRules(@TempDir Path home, @TempDir Path keys)
            throws Exception {
        Identity identity = issue(10, 365);
        Path keystore = Files.writeString(keys.resolve("broker.pem"), identity.keyPem() + identity.certificatesPem());
        String listeners = "PLAINTEXT://127.0.0.1:" + FreePorts.next() + ",SSL://127.0.0.1:" + FreePorts.next();
        List<String> ruleMetrics = Pattern.compile("millrace_certificate_\\w+")
                .matcher(Files.readString(Path.of("conf/alerts.yml")))
                .results()
                .map(name -> name.group() + "{port=\"listener SSL\"}")
                .toList();

        try (HttpNode broker =
                HttpNode.start(home, "listeners", listeners, "ssl.keystore.location", keystore.toString())) {
            assertThat(broker.http().get("/metrics").body()).contains(ruleMetrics);
            Await.untilAsserted(
                    "the alert is raised",
                    () -> assertThat(broker.http().get("/admin/alerts").body())
                            .contains("certificate_expiring", "listener SSL"));
        }
    }

    private Identity issue(int remainingDays, int lifetimeDays) {
        Instant issued = now.minus(Duration.ofDays((long) lifetimeDays - remainingDays));
        return authority.issue("broker", List.of("localhost"), issued, Duration.ofDays(lifetimeDays));
    }
}

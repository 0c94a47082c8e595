package io.millrace.http.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Secret;
import io.millrace.common.metrics.Exposition;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.ApiTokenChanged;
import io.millrace.security.access.TokenScope;
import io.millrace.security.delegation.ApiToken;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenExpiryTest {
    private static final long CREATED_MS = 1_900_000_000_000L;

    @ParameterizedTest
    @CsvSource({
        "P30D, P23D, ''",
        "P30D, P25D, token_expiring",
        "P30D, P31D, token_expired",
        "P30D, P34D, ''",
        "P365D, P334D, ''",
        "P365D, P336D, token_expiring",
        "PT1H, PT59M, ''",
        "PT1H, PT61M, ''"
    })
    void alertsInTime(Duration lifetime, Duration age, String kind) {
        var alerts = TokenExpiry.alerts(withToken(lifetime).image(), CREATED_MS + age.toMillis())
                .toList();

        assertThat(alerts).extracting(Alerts::kind).isEqualTo(kind.isEmpty() ? List.of() : List.of(kind));
        assertThat(alerts)
                .allSatisfy(alert -> assertThat(alert.getString("message")).contains("mailer of ann (ID t1)"));
    }

    @Test
    void hasTheMetricsOfThePrometheusRules() throws IOException {
        Exposition out = new Exposition();

        new TokenExpiry(withToken(Duration.ofSeconds(30))::image, new ManualClock(CREATED_MS + 10_000)).addTo(out);

        assertThat(out.families())
                .flatExtracting(Exposition.Family::samples)
                .extracting(Exposition.Sample::value)
                .containsExactly(20.0, 30.0);
        assertThat(out.families())
                .extracting(Exposition.Family::name)
                .hasSameElementsAs(Pattern.compile("millrace_api_token_\\w+")
                        .matcher(Files.readString(Path.of("conf/alerts.yml")))
                        .results()
                        .map(MatchResult::group)
                        .toList());
    }

    private static ClusterState withToken(Duration lifetime) {
        ApiToken token = new ApiToken(
                "mailer",
                new ApiToken.Owner("ann", Set.of(), true),
                "User:ann",
                new TokenScope("t1", List.of(), List.of(), List.of()),
                CREATED_MS,
                CREATED_MS + lifetime.toMillis(),
                Secret.of("hash"));
        return ClusterState.empty(1).apply(List.of(new ApiTokenChanged("t1", Optional.of(token))));
    }
}

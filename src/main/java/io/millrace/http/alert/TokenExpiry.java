package io.millrace.http.alert;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.security.delegation.ApiToken;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The metrics and alerts for API tokens that are about to expire, or have just expired. Immutable. */
public record TokenExpiry(ClusterView cluster, Clock clock) implements MetricsSource {
    /** A token with a shorter life, such as one for a browser or a build, is meant to expire while it is in use. */
    private static final Duration MIN_LIFETIME = Duration.ofDays(1);

    /** An expired token stays until its requester creates another, so its alert has to end by itself. */
    private static final Duration EXPIRED_ALERT_TIME = Duration.ofDays(3);

    private static final int MAX_SERIES = 100;

    @Override
    public void addTo(Exposition out) {
        long nowMs = clock.nowMs();
        List<ApiToken> tokens = current(cluster.image(), nowMs)
                .sorted(Comparator.comparing(TokenExpiry::isShortLived))
                .limit(MAX_SERIES)
                .toList();
        if (tokens.isEmpty()) {
            return;
        }
        out.gauge("millrace_api_token_remaining_seconds", "Time until an API token expires");
        tokens.forEach(token -> out.sample(remaining(token, nowMs).toSeconds(), "token", token.id()));
        out.gauge("millrace_api_token_validity_seconds", "Length of that token's validity period");
        tokens.forEach(token -> out.sample(lifetime(token).toSeconds(), "token", token.id()));
    }

    static Stream<JsonObject> alerts(ClusterImage image, long nowMs) {
        List<ApiToken> due = current(image, nowMs)
                .filter(token -> !isShortLived(token) && ExpiryWarning.isDue(remaining(token, nowMs), lifetime(token)))
                .toList();
        return Stream.of(
                        alert("token_expiring", "will expire", due, token -> !token.isExpired(nowMs)),
                        alert("token_expired", "expired", due, token -> token.isExpired(nowMs)))
                .flatMap(Optional::stream);
    }

    private static Optional<JsonObject> alert(
            String kind, String verb, List<ApiToken> due, Predicate<ApiToken> selected) {
        List<String> tokens = due.stream()
                .filter(selected)
                .map(token -> "%s of %s (ID %s) on %s"
                        .formatted(
                                token.name(),
                                token.owner().user(),
                                token.id(),
                                Instant.ofEpochMilli(token.expiryMs()).truncatedTo(ChronoUnit.SECONDS)))
                .toList();
        if (tokens.isEmpty()) {
            return Optional.empty();
        }
        String message =
                "%s %s: %s. Give each application a new one from 'millrace token create', and revoke the old one."
                        .formatted(Amounts.count(tokens.size(), "API token"), verb, Alerts.summarizeNames(tokens));
        return Optional.of(Alerts.of(kind, Alerts.WARNING, message));
    }

    /** Returns the tokens by expiry. */
    private static Stream<ApiToken> current(ClusterImage image, long nowMs) {
        return image.security().apiTokens().values().stream()
                .filter(token -> !token.isExpired(nowMs - EXPIRED_ALERT_TIME.toMillis()))
                .sorted(Comparator.comparingLong(ApiToken::expiryMs).thenComparing(ApiToken::id));
    }

    private static boolean isShortLived(ApiToken token) {
        return lifetime(token).compareTo(MIN_LIFETIME) < 0;
    }

    private static Duration remaining(ApiToken token, long nowMs) {
        return Duration.ofMillis(token.expiryMs() - nowMs);
    }

    private static Duration lifetime(ApiToken token) {
        return Duration.ofMillis(token.expiryMs() - token.createdMs());
    }
}

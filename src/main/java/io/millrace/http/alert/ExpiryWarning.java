package io.millrace.http.alert;

import java.time.Duration;

/** When to warn that a certificate or a token will expire. {@code conf/alerts.yml} has the same rule. Stateless. */
public final class ExpiryWarning {
    private static final Duration EARLIEST = Duration.ofDays(30);

    /** Short-lived certificates are always within that time, but are renewed with a third of their validity left. */
    private static final int PARTS_OF_LIFETIME = 5;

    private ExpiryWarning() {}

    public static boolean isDue(Duration remaining, Duration lifetime) {
        return remaining.compareTo(EARLIEST) < 0 && remaining.compareTo(lifetime.dividedBy(PARTS_OF_LIFETIME)) < 0;
    }
}

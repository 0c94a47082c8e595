package io.millrace.http.admin;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.http.HealthCheck;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Exposes this broker's readiness checks as metrics. {@code metadata} indicates whether the metadata quorum has a
 * leader and a majority. Thread-safe because its source is.
 */
public final class HealthMetrics implements MetricsSource {
    private final Supplier<List<HealthCheck>> health;

    public HealthMetrics(Supplier<List<HealthCheck>> health) {
        this.health = health;
    }

    @Override
    public void addTo(Exposition out) {
        Map<String, Boolean> good = new TreeMap<>();
        health.get().forEach(check -> good.merge(check.name(), check.healthy(), Boolean::logicalAnd));
        out.gauge("millrace_health", "1 if the health check passes; /health/ready gives the reason for a failure");
        good.forEach((name, fine) -> out.sample(fine ? 1 : 0, "check", name));
    }
}

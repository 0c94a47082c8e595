package io.millrace.cli.client;

import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;

/** Reads what Kafka's clients report only as metrics. Stateless. */
public final class ClientMetrics {
    private ClientMetrics() {}

    /** Returns the highest value of the metrics with this name, or 0 if none has a value. */
    public static long max(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToLong(ClientMetrics::value)
                .max()
                .orElse(0);
    }

    public static long value(Metric metric) {
        return metric.metricValue() instanceof Number number ? Math.max(0, number.longValue()) : 0;
    }
}

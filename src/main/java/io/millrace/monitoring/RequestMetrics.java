package io.millrace.monitoring;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.common.metrics.RequestMeters.Meter;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Metrics of Kafka client requests, by API, and of client connections. Thread-safe because it reads adders. */
public final class RequestMetrics implements MetricsSource {
    private final RequestMeters requests;
    private final IntSupplier connections;
    private final LongSupplier requestBytes;

    /**
     * Creates the request metrics.
     *
     * @param requestBytes the memory held by requests that are being received or are awaiting a response
     */
    public RequestMetrics(RequestMeters requests, IntSupplier connections, LongSupplier requestBytes) {
        this.requests = requests;
        this.connections = connections;
        this.requestBytes = requestBytes;
    }

    /** Exports the latency of each API as a histogram. Call before clients are accepted. */
    public static void exportLatency(RequestMeters requests, LatencyHistogram.Factory histograms) {
        for (Meter meter : requests.all()) {
            LatencyHistogram histogram = histograms.create(
                    "millrace_kafka_request_duration_seconds",
                    "Kafka request latency until the response is ready",
                    "request",
                    meter.name());
            meter.latency().exportTo(histogram);
        }
    }

    @Override
    public void addTo(Exposition out) {
        List<Meter> used = requests.all().stream()
                .filter(meter -> meter.latency().count() > 0)
                .toList();
        out.counter("kafka_network_requestmetrics_requests_total", "Completed requests");
        used.forEach(meter -> out.sample(meter.latency().count(), "request", meter.name()));
        out.counter("kafka_network_requestmetrics_errors_total", "Requests that failed with an internal error");
        used.forEach(meter -> out.sample(meter.internalErrors(), "request", meter.name()));
        out.counter("kafka_network_requestmetrics_totaltimems_sum", "Total time until responses were ready, in ms");
        used.forEach(meter -> out.sample(meter.latency().sumSeconds() * 1e3, "request", meter.name()));
        out.gauge(
                "kafka_network_requestmetrics_totaltimems",
                "Request latency until the response is ready, since startup, in ms");
        for (Meter meter : used) {
            out.sample(meter.latency().quantileMs(0.5), "request", meter.name(), "quantile", "0.50");
            out.sample(meter.latency().quantileMs(0.99), "request", meter.name(), "quantile", "0.99");
        }
        out.gauge("kafka_server_socket_server_metrics_connection_count", "Kafka client connections")
                .sample(connections.getAsInt());
        out.gauge("millrace_request_bytes", "Memory held by requests, in bytes").sample(requestBytes.getAsLong());
    }
}

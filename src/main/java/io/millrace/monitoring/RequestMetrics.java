package io.millrace.monitoring;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.Latency;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.common.metrics.RequestMeters.Meter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Metrics of Kafka client requests, by API, and of client connections. Thread-safe because it reads adders. */
public final class RequestMetrics implements MetricsSource {
    private static final String PREFIX = "kafka_network_requestmetrics_";
    private static final List<String> QUANTILES = List.of("0.50", "0.75", "0.95", "0.98", "0.99", "0.999");

    private final RequestMeters requests;
    private final Latency followerFetches;
    private final IntSupplier connections;
    private final LongSupplier requestBytes;

    /**
     * Creates the request metrics.
     *
     * @param requestBytes the memory held by requests that are being received or are awaiting a response
     */
    public RequestMetrics(
            RequestMeters requests, Latency followerFetches, IntSupplier connections, LongSupplier requestBytes) {
        this.requests = requests;
        this.followerFetches = followerFetches;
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
        addLatencies(out, latencies());
        addErrors(out);
        out.gauge("kafka_server_socket_server_metrics_connection_count", "Kafka client connections")
                .sample(connections.getAsInt());
        out.gauge("millrace_request_bytes", "Memory held by requests, in bytes").sample(requestBytes.getAsLong());
    }

    /** As in Kafka, a fetch counts as Fetch, and also as FetchConsumer or FetchFollower. */
    private Map<String, Latency> latencies() {
        Map<String, Latency> byRequest = new TreeMap<>();
        requests.all().forEach(meter -> byRequest.put(meter.name(), meter.latency()));
        Latency consumerFetches = requests.latency("Fetch");
        byRequest.put("Fetch", consumerFetches.plus(followerFetches));
        byRequest.values().removeIf(latency -> latency.count() == 0);
        byRequest.put("FetchConsumer", consumerFetches);
        byRequest.put("FetchFollower", followerFetches);
        return byRequest;
    }

    private static void addLatencies(Exposition out, Map<String, Latency> byRequest) {
        for (String name : List.of("requests_total", "totaltimems_count")) {
            out.counter(PREFIX + name, "Completed requests");
            byRequest.forEach((request, latency) -> out.sample(latency.count(), "request", request));
        }
        out.counter(PREFIX + "totaltimems_sum", "Total time until responses were ready, in ms");
        byRequest.forEach((request, latency) -> out.sample(latency.sumSeconds() * 1e3, "request", request));
        out.gauge(PREFIX + "totaltimems", "Request latency until the response is ready, since startup, in ms");
        for (String quantile : QUANTILES) {
            byRequest.forEach((request, latency) -> out.sample(
                    latency.quantileMs(Double.parseDouble(quantile)), "request", request, "quantile", quantile));
        }
    }

    private void addErrors(Exposition out) {
        out.counter(
                PREFIX + "errors_total",
                "Error codes in responses; the series without an error label counts internal errors");
        for (Meter meter : requests.all()) {
            if (meter.latency().count() > 0) {
                out.sample(meter.internalErrors(), "request", meter.name());
            }
            meter.errors()
                    .forEach((error, count) -> out.sample(count.longValue(), "request", meter.name(), "error", error));
        }
    }
}

package io.millrace.common.metrics;

/** The latencies of HTTP requests that produce or read records. The console shows them together with those of the Kafka APIs. Thread-safe. */
public record HttpLatencies(Latency produce, Latency fetch) {
    public HttpLatencies() {
        this(new Latency(), new Latency());
    }
}

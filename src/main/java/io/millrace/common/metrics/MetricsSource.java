package io.millrace.common.metrics;

/** A source of metrics. Implementations must be thread-safe, because any event loop may call them. */
@FunctionalInterface
public interface MetricsSource {
    void addTo(Exposition out);
}

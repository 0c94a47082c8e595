package io.millrace.common.metrics;

/** An exported latency histogram. Implementations are thread-safe, and do not allocate after the first value. */
@FunctionalInterface
public interface LatencyHistogram {
    LatencyHistogram NONE = nanos -> {};

    void record(long nanos);

    /** Creates histograms. Callers keep the result, so that recording needs no lookup. */
    @FunctionalInterface
    interface Factory {
        /**
         * Returns a histogram that is exported once it has a value.
         *
         * @param name the name in Prometheus, which ends in {@code _seconds}
         * @param labels alternating names and values, none of which a client may choose
         */
        LatencyHistogram create(String name, String help, String... labels);
    }
}

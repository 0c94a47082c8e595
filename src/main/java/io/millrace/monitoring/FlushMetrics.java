package io.millrace.monitoring;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.common.metrics.Latency;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;

/** Group commit metrics: duration, bytes and number of logs. Thread-safe because it reads adders. */
public final class FlushMetrics implements MetricsSource {
    private final FlushMeter meter;

    public FlushMetrics(FlushMeter meter) {
        this.meter = meter;
    }

    /** Exports the duration of group commits as a histogram. Call before the first append. */
    public static void exportLatency(FlushMeter meter, LatencyHistogram.Factory histograms) {
        meter.latency().exportTo(histograms.create("millrace_flush_duration_seconds", "Duration of group commits"));
    }

    @Override
    public void addTo(Exposition out) {
        Latency latency = meter.latency();
        out.gauge("kafka_log_logflushstats_logflushrateandtimems", "Group commit latency since startup, in ms")
                .sample(latency.quantileMs(0.5), "quantile", "0.50")
                .sample(latency.quantileMs(0.99), "quantile", "0.99");
        out.counter("kafka_log_logflushstats_logflushrateandtimems_count", "Number of group commits")
                .sample(latency.count());
        out.gauge("millrace_flush_batch_bytes", "Group commit size since startup, in bytes")
                .sample(meter.sizeQuantileBytes(0.5), "quantile", "0.50")
                .sample(meter.sizeQuantileBytes(0.99), "quantile", "0.99");
        out.counter("millrace_flush_seconds_total", "Time spent in group commits")
                .sample(latency.sumSeconds());
        out.counter("millrace_flush_bytes_total", "Bytes flushed by group commits")
                .sample(meter.bytes());
        out.counter("millrace_flush_logs_total", "Logs flushed by group commits")
                .sample(meter.logs());
        out.counter("millrace_flush_wal_logs_total", "Logs that group commits flushed through a write-ahead log")
                .sample(meter.walLogs());
    }
}

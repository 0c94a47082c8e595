package io.millrace.bench;

import com.sun.management.ThreadMXBean;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.monitoring.RequestMetrics;
import io.millrace.monitoring.prometheus.Telemetry;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Prints the CPU time and heap that it costs to record a request, and to export series with and without meters. */
public final class MetricsCost {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int REQUESTS = 5_000_000;
    private static final int FAMILIES = 10;
    private static final int SERIES = 10_000;
    private static final int SCRAPES = 10;

    private MetricsCost() {}

    public static void main(String[] args) {
        recordRequests("with a histogram", new Telemetry());
        recordRequests("without a histogram", (name, help, labels) -> LatencyHistogram.NONE);
        scrape("warm-up", "topic");
        scrape("collector", "topic");
        scrape("meters", "subject"); // Only the label names of entities keep a series from becoming a meter.
    }

    private static void recordRequests(String variant, LatencyHistogram.Factory histograms) {
        RequestMeters meters = new RequestMeters(List.of(new RequestMeters.Api(0, "Produce")));
        RequestMetrics.exportLatency(meters, histograms);
        recordRequests(meters);
        long startBytes = THREADS.getCurrentThreadAllocatedBytes();
        long startNanos = THREADS.getCurrentThreadCpuTime();
        recordRequests(meters);
        double nanos = THREADS.getCurrentThreadCpuTime() - startNanos;
        double bytes = THREADS.getCurrentThreadAllocatedBytes() - startBytes;
        System.out.printf(
                Locale.ROOT, "%s: %.0f ns and %.2f B per request%n", variant, nanos / REQUESTS, bytes / REQUESTS);
    }

    private static void recordRequests(RequestMeters meters) {
        for (int request = 0; request < REQUESTS; request++) {
            meters.recordRequest(0, 50_000L << (request & 7), false);
        }
    }

    private static void scrape(String variant, String label) {
        Telemetry telemetry = new Telemetry();
        UnaryOperator<String> scraper = telemetry.bind(List.of(partitions(label)));
        long startBytes = liveHeapBytes();
        double firstMs = scrapeMs(scraper, 1);
        double laterMs = scrapeMs(scraper, SCRAPES);
        System.out.printf(
                Locale.ROOT,
                "%s, %d series: first scrape %.0f ms, later scrapes %.0f ms, %d B retained per series%n",
                variant,
                SERIES,
                firstMs,
                laterMs,
                (liveHeapBytes() - startBytes) / SERIES);
        scrapeMs(scraper, 1); // Keeps the meters reachable during the measurement above.
        telemetry.close();
    }

    private static MetricsSource partitions(String label) {
        return out -> {
            for (int family = 0; family < FAMILIES; family++) {
                out.gauge("kafka_topic_partition_" + family, "Help");
                for (int partition = 0; partition < SERIES / FAMILIES; partition++) {
                    out.sample(partition, label, "orders", "partition", Integer.toString(partition));
                }
            }
        };
    }

    private static double scrapeMs(UnaryOperator<String> scraper, int scrapes) {
        long startNanos = THREADS.getCurrentThreadCpuTime();
        for (int scrape = 0; scrape < scrapes; scrape++) {
            if (scraper.apply("text/plain").lines().count() < SERIES) {
                throw new IllegalStateException("the scrape lacks series");
            }
        }
        return (THREADS.getCurrentThreadCpuTime() - startNanos) / 1e6 / scrapes;
    }

    private static long liveHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

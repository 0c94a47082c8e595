package io.millrace.cli.bench;

import io.millrace.cli.terminal.DisplayFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Progress counters for the produce or consume side of a load. Many clients update it and one thread prints it.
 * Thread-safe because its counters are.
 */
final class LoadMeter {
    private final String verb;
    private final LongAdder records = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final AtomicReference<@Nullable Exception> firstFailure = new AtomicReference<>();
    private final LatencyHistogram total = new LatencyHistogram();
    private volatile LatencyHistogram sinceLastLine = new LatencyHistogram();
    private long recordsAtLastLine;
    private long bytesAtLastLine;

    record Result(
            String operation,
            long records,
            long bytes,
            long failures,
            double seconds,
            double recordsPerSecond,
            double bytesPerSecond,
            @Nullable Latency latencyMs) {}

    record Latency(double p50, double p95, double p99, double p999, double max) {}

    /** A meter for lines such as {@code produced ...}. */
    LoadMeter(String verb) {
        this.verb = verb;
    }

    void recordSuccess(int recordBytes) {
        records.increment();
        bytes.add(recordBytes);
    }

    void recordSuccess(int recordBytes, long latencyNanos) {
        recordSuccess(recordBytes);
        total.record(latencyNanos);
        sinceLastLine.record(latencyNanos);
    }

    void recordFailure(Exception failure) {
        failures.increment();
        firstFailure.compareAndSet(null, failure);
    }

    String verb() {
        return verb;
    }

    long records() {
        return records.sum();
    }

    Optional<Exception> firstFailure() {
        return Optional.ofNullable(firstFailure.get());
    }

    /** Returns the progress since the last call. Only the printing thread may call it. */
    String progress(double seconds) {
        long nowRecords = records.sum();
        long nowBytes = bytes.sum();
        LatencyHistogram latencies = sinceLastLine;
        sinceLastLine = new LatencyHistogram();
        String line = line(nowRecords - recordsAtLastLine, nowBytes - bytesAtLastLine, seconds, latencies);
        recordsAtLastLine = nowRecords;
        bytesAtLastLine = nowBytes;
        return line;
    }

    Result result(double seconds) {
        Latency latency = total.count() == 0
                ? null
                : new Latency(latencyMs(50), latencyMs(95), latencyMs(99), latencyMs(99.9), latencyMs(100));
        return new Result(
                verb,
                records.sum(),
                bytes.sum(),
                failures.sum(),
                seconds,
                records.sum() / seconds,
                bytes.sum() / seconds,
                latency);
    }

    private double latencyMs(double percentile) {
        return total.percentileNanos(percentile) / 1e6;
    }

    String summary(double seconds) {
        return line(records.sum(), bytes.sum(), seconds, total) + String.format(Locale.ROOT, ", %.1f s", seconds);
    }

    private String line(long count, long byteCount, double seconds, LatencyHistogram latencies) {
        StringBuilder line = new StringBuilder(String.format(
                Locale.ROOT,
                "%s %s, %,.0f records/s, %s/s",
                verb,
                DisplayFormat.count(count, "record"),
                count / seconds,
                DisplayFormat.decimalBytes(byteCount / seconds)));
        if (latencies.count() > 0) {
            line.append(", latency ms");
            append(line, "p50", latencies, 50);
            append(line, "p95", latencies, 95);
            append(line, "p99", latencies, 99);
            append(line, "p99.9", latencies, 99.9);
            append(line, "max", latencies, 100);
        }
        if (failures.sum() > 0) {
            line.append(", ").append(DisplayFormat.count(failures.sum(), "failure"));
        }
        return line.toString();
    }

    private static void append(StringBuilder line, String name, LatencyHistogram latencies, double percent) {
        line.append(String.format(Locale.ROOT, " %s %.2f", name, latencies.percentileNanos(percent) / 1e6));
    }
}

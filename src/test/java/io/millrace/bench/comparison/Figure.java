package io.millrace.bench.comparison;

import java.util.Locale;

/** A number that is derived from a {@link Measurement}. */
enum Figure {
    RECORDS_PER_SECOND("records/s", "%,.0f"),
    MEGABYTES_PER_SECOND("MB/s", "%,.0f"),
    P50("p50 latency, ms", "%,.2f"),
    P95("p95 latency, ms", "%,.1f"),
    P99("p99 latency, ms", "%,.1f"),
    P999("p99.9 latency, ms", "%,.1f"),
    WRITE_AMPLIFICATION("bytes written per record byte", "%,.2f"),
    SYSTEM_CALLS("I/O system calls/request", "%,.2f"),
    FSYNCS("fsyncs/request", "%,.3f"),
    RESIDENT("resident MB", "%,.0f"),
    CPU_PER_RECORD("CPU µs/record", "%,.0f"),
    CPU_PER_GIGABYTE("CPU s/GB", "%,.2f"),
    CORES("cores in use", "%,.2f");

    private final String label;
    private final String pattern;

    Figure(String label, String pattern) {
        this.label = label;
        this.pattern = pattern;
    }

    String label() {
        return label;
    }

    String format(double value) {
        return String.format(Locale.ROOT, pattern, value);
    }

    double of(Measurement measurement) {
        double records = (double) measurement.records();
        double bytes = records * measurement.recordBytes();
        return switch (this) {
            case RECORDS_PER_SECOND -> records / measurement.seconds();
            case MEGABYTES_PER_SECOND -> bytes / 1e6 / measurement.seconds();
            case P50 -> measurement.latencies().p50Nanos() / 1e6;
            case P95 -> measurement.latencies().p95Nanos() / 1e6;
            case P99 -> measurement.latencies().p99Nanos() / 1e6;
            case P999 -> measurement.latencies().p999Nanos() / 1e6;
            case WRITE_AMPLIFICATION -> measurement.writeAmplification();
            case SYSTEM_CALLS -> measurement.perRequest().calls();
            case FSYNCS -> measurement.perRequest().fsyncs();
            case RESIDENT -> measurement.residentBytes() / 1e6;
            case CPU_PER_RECORD -> measurement.cpuSeconds() * 1e6 / records;
            case CORES -> measurement.cpuSeconds() / measurement.seconds();
            case CPU_PER_GIGABYTE -> measurement.cpuSeconds() * 1e9 / bytes;
        };
    }
}

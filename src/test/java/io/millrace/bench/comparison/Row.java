package io.millrace.bench.comparison;

import static io.millrace.bench.comparison.Figure.CPU_PER_GIGABYTE;
import static io.millrace.bench.comparison.Figure.CPU_PER_RECORD;
import static io.millrace.bench.comparison.Figure.MEGABYTES_PER_SECOND;
import static io.millrace.bench.comparison.Figure.P50;
import static io.millrace.bench.comparison.Figure.P99;
import static io.millrace.bench.comparison.Figure.RECORDS_PER_SECOND;

import java.util.List;

/**
 * One load of the benchmark, and the figures that are reported for it. Immutable.
 *
 * @param name identifies the row in {@code --only}, and names its topic
 */
record Row(String name, String description, int partitions, Load load, List<Figure> figures) {
    /** Small requests, which make the JIT compilers optimize the request path soonest. */
    static final Row WARMUP = new Row(
            "small-requests",
            "Warm-up",
            6,
            new PrebuiltProducers(200, 1, 1),
            List.of(RECORDS_PER_SECOND, CPU_PER_RECORD));

    static final List<Row> ALL = List.of(
            new Row(
                    "partitions-6",
                    "200 connections, 6 partitions, one record in flight each",
                    6,
                    new PrebuiltProducers(200, 1, 1),
                    List.of(RECORDS_PER_SECOND, CPU_PER_RECORD)),
            new Row(
                    "partitions-100",
                    "100 connections, 100 partitions, one record in flight each",
                    100,
                    new PrebuiltProducers(100, 1, 1),
                    List.of(RECORDS_PER_SECOND, CPU_PER_RECORD)),
            new Row(
                    "latency",
                    "One request at a time",
                    1,
                    new PrebuiltProducers(1, 1, 1),
                    List.of(P50, CPU_PER_RECORD)),
            new Row(
                    "batches",
                    "6 connections, five 64 KB batches in flight each",
                    6,
                    new PrebuiltProducers(6, 5, 64),
                    List.of(MEGABYTES_PER_SECOND, CPU_PER_GIGABYTE)),
            new Row(
                    "java",
                    "Java client, idempotent, 6 partitions",
                    6,
                    JavaProducer.unthrottled(),
                    List.of(RECORDS_PER_SECOND, CPU_PER_GIGABYTE)),
            new Row(
                    "java-paced",
                    "Java client at 20,000 records/s",
                    6,
                    JavaProducer.paced(20_000),
                    List.of(P99, CPU_PER_RECORD)),
            new Row(
                    "tail",
                    "120 consumers at the tail of 6 partitions, 10,000 deliveries/s",
                    6,
                    new TailConsumers(20, 500),
                    List.of(P50, P99, CPU_PER_RECORD)),
            // Last, because deleting its topic keeps the brokers busy for several seconds.
            new Row(
                    "partitions-1000",
                    "1,000 connections, 1,000 partitions, one record in flight each",
                    1_000,
                    new PrebuiltProducers(1_000, 1, 1),
                    List.of(RECORDS_PER_SECOND, CPU_PER_RECORD)));

    static Row named(String name) {
        return ALL.stream()
                .filter(row -> row.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no row '" + name + "'. The rows are "
                        + String.join(", ", ALL.stream().map(Row::name).toList()) + "."));
    }
}

package io.millrace.bench.comparison;

import static io.millrace.bench.comparison.Figure.CORES;
import static io.millrace.bench.comparison.Figure.CPU_PER_GIGABYTE;
import static io.millrace.bench.comparison.Figure.CPU_PER_RECORD;
import static io.millrace.bench.comparison.Figure.FSYNCS;
import static io.millrace.bench.comparison.Figure.MEGABYTES_PER_SECOND;
import static io.millrace.bench.comparison.Figure.P50;
import static io.millrace.bench.comparison.Figure.P95;
import static io.millrace.bench.comparison.Figure.P99;
import static io.millrace.bench.comparison.Figure.P999;
import static io.millrace.bench.comparison.Figure.RECORDS_PER_SECOND;
import static io.millrace.bench.comparison.Figure.RESIDENT;
import static io.millrace.bench.comparison.Figure.SYSTEM_CALLS;
import static io.millrace.bench.comparison.Figure.WRITE_AMPLIFICATION;

import io.millrace.bench.comparison.QueueWorkers.Client;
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

    private static final Load STEADY = new PacedProducers(5_000, 10, Load.RECORD_BYTES);
    private static final List<Figure> STEADY_FIGURES =
            List.of(MEGABYTES_PER_SECOND, P50, P99, P999, WRITE_AMPLIFICATION, SYSTEM_CALLS, FSYNCS);

    static final List<Row> ALL = List.of(
            new Row("steady", "50 MB/s on 100 partitions", 100, STEADY, STEADY_FIGURES),
            new Row(
                    "million",
                    "1 million records/s of 100 B on 6 partitions",
                    6,
                    new PacedProducers(5_000, 200, 100),
                    List.of(MEGABYTES_PER_SECOND, P50, P99, P999, CPU_PER_GIGABYTE, WRITE_AMPLIFICATION)),
            new Row(
                    "small-records",
                    "6 connections, five batches of 200 records of 100 B in flight each",
                    6,
                    new PrebuiltProducers(6, 5, 200, 100),
                    List.of(RECORDS_PER_SECOND, CPU_PER_GIGABYTE)),
            new Row(
                    "trickle",
                    "1,000 single records/s on 100 partitions",
                    100,
                    new PacedProducers(1_000, 1, Load.RECORD_BYTES),
                    List.of(P50, CORES, SYSTEM_CALLS)),
            new Row(
                    "stall",
                    "10 MB/s on 100 partitions, segment files blocked for 200 ms every 2 s",
                    100,
                    new StalledSegments(new PacedProducers(1_000, 10, Load.RECORD_BYTES)),
                    List.of(P50, P95, P99, FSYNCS)),
            new Row(
                    "light",
                    "2,000 single records/s on 100 partitions",
                    100,
                    new PacedProducers(2_000, 1, Load.RECORD_BYTES),
                    List.of(P50, P99, P999)),
            new Row(
                    "backlog",
                    "50 MB/s while a consumer reads a backlog from disk",
                    100,
                    new BesideOtherWork(STEADY, BesideOtherWork.Work.BACKLOG),
                    STEADY_FIGURES),
            new Row(
                    "compaction",
                    "50 MB/s while another topic is compacted",
                    100,
                    new BesideOtherWork(STEADY, BesideOtherWork.Work.COMPACTION),
                    STEADY_FIGURES),
            new Row(
                    "catch-up",
                    "10 MB/s on 6 partitions while a replica catches up",
                    6,
                    new BesideOtherWork(
                            new PacedProducers(1_000, 10, Load.RECORD_BYTES), BesideOtherWork.Work.CATCH_UP),
                    STEADY_FIGURES),
            new Row(
                    "end-to-end",
                    "Default Java clients, 5,000 records/s on 100 partitions",
                    100,
                    new DefaultClients(5_000),
                    List.of(P50, P99, P999, CPU_PER_RECORD, RESIDENT)),
            new Row(
                    "batches-100",
                    "100 connections and partitions, one 16 KB batch in flight each",
                    100,
                    new PrebuiltProducers(100, 1, 16),
                    List.of(MEGABYTES_PER_SECOND, WRITE_AMPLIFICATION)),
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
                    List.of(RECORDS_PER_SECOND, CPU_PER_RECORD, SYSTEM_CALLS, FSYNCS)),
            new Row(
                    "latency",
                    "One request at a time",
                    1,
                    new PrebuiltProducers(1, 1, 1),
                    List.of(P50, CPU_PER_RECORD, SYSTEM_CALLS, FSYNCS)),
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
            jobs("jobs-1", "16 workers, one job of 200 B at a time, Java client", new QueueWorkers(16, 1, Client.JAVA)),
            jobs("jobs-100", "4 workers, 100 jobs at a time, Java client", new QueueWorkers(4, 100, Client.JAVA)),
            jobs(
                    "http-jobs-1",
                    "16 workers, one job at a time, HTTP (Kafka: Java client)",
                    new QueueWorkers(16, 1, Client.HTTP)),
            jobs(
                    "http-jobs-100",
                    "4 workers, 100 jobs at a time, HTTP (Kafka: Java client)",
                    new QueueWorkers(4, 100, Client.HTTP)),
            jobs(
                    "http-accept",
                    "16 workers, one job at a time, HTTP with a separate accept",
                    new QueueWorkers(16, 1, Client.HTTP_WITH_ACCEPT)),
            // Last, because deleting its topic keeps the brokers busy for several seconds.
            new Row(
                    "partitions-1000",
                    "1,000 connections, 1,000 partitions, one record in flight each",
                    1_000,
                    new PrebuiltProducers(1_000, 1, 1),
                    List.of(RECORDS_PER_SECOND, CPU_PER_RECORD, RESIDENT)));

    private static Row jobs(String name, String description, Load load) {
        return new Row(name, description, 6, load, List.of(RECORDS_PER_SECOND, CPU_PER_RECORD));
    }

    /** Returns the main paths: batches, single records and HTTP. */
    static List<Row> forColdStart() {
        return List.of(named("million"), named("partitions-100"), named("http-accept"));
    }

    static List<Row> possibleWith(int brokers) {
        return ALL.stream().filter(row -> row.load.minBrokers() <= brokers).toList();
    }

    static Row named(String name) {
        return ALL.stream()
                .filter(row -> row.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no row '" + name + "'. The rows are "
                        + String.join(", ", ALL.stream().map(Row::name).toList()) + "."));
    }
}

package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the clusters, runs each row against them in alternation, and prints the table. Progress goes to the standard error. Run by
 * {@code bin/benchmark}, which creates and removes the data directory.
 */
public final class Comparison implements AutoCloseable {
    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private static final PrintStream PROGRESS = new PrintStream(System.err, true, StandardCharsets.UTF_8);

    /** Each row has its own warm-up, which lasts this fraction of the first one. */
    private static final int ROW_WARMUP_DIVISOR = 3;

    private static final Path PLOTS = Path.of("target", "benchmark-plots");

    private final Options options;
    private final Disk disk;
    private final List<Cluster> clusters = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private int topicCount;

    private Comparison(Options options) {
        this.options = options;
        this.disk = new Disk(options.directory().toAbsolutePath(), options.fsyncLatency());
    }

    public static void main(String[] args) throws Exception {
        Options options;
        try {
            options = Options.parse(List.of(args));
        } catch (IllegalArgumentException invalid) {
            PROGRESS.println("benchmark: " + invalid.getMessage());
            System.exit(2);
            return;
        }
        boolean complete;
        try (Comparison comparison = new Comparison(options)) {
            complete = comparison.run();
        }
        System.exit(complete ? 0 : 1);
    }

    /** Returns false if a row failed. The other rows are still run. */
    private boolean run() throws IOException, InterruptedException, ExecutionException {
        String diskDescription = disk.describe();
        startClusters();
        for (Cluster cluster : clusters) {
            if (cluster.topicConfigs().isEmpty()) {
                progress("warming up " + cluster.name());
                measure(Row.WARMUP, cluster, options.warmup());
            }
        }
        Table table = new Table(columns());
        boolean complete = true;
        for (Row row : options.rows()) {
            try {
                List<List<Measurement>> results = run(row);
                table.add(row, results);
                plot(row, results);
            } catch (ExecutionException | IllegalStateException | AssertionError failure) {
                progress(row.name() + " failed:");
                failure.printStackTrace(PROGRESS);
                table.addFailure(row);
                complete = false;
            }
        }
        progress("done with " + options.rows().size() + " rows, " + (complete ? "none" : "some") + " failed");
        OUT.println(describeRun() + "\n" + diskDescription + "\n");
        OUT.print(table);
        return complete;
    }

    private void startClusters() throws IOException, InterruptedException {

        for (Path jar : options.jars()) {
            String name = options.jars().size() == 1 ? "Millrace" : jar.toString();
            progress("starting " + name);
            Path home = Files.createTempDirectory(disk.directory(), "millrace");
            clusters.add(Cluster.millrace(name, jar, home, options, disk.commandPrefix(home)));
        }
        if (options.withKafka()) {
            progress("starting Kafka");
            Path home = Files.createTempDirectory(disk.directory(), "kafka");
            clusters.add(0, Cluster.kafka(clusters.get(0).java(), home, options.nodes(), disk.commandPrefix(home)));
            clusters.add(1, clusters.get(0).withFsync());
        }
    }

    /** The floor comes last, because only some rows have it. */
    private List<String> columns() {
        return Stream.concat(
                        clusters.stream().map(Cluster::name),
                        options.nodes() == 1 ? Stream.of(FloorTopic.COLUMN) : Stream.empty())
                .toList();
    }

    /** Returns the rounds of each column. */
    private List<List<Measurement>> run(Row row) throws IOException, InterruptedException, ExecutionException {
        List<List<Measurement>> results = Stream.<List<Measurement>>generate(ArrayList::new)
                .limit(row.load().runsOnFloor() ? columns().size() : clusters.size())
                .toList();
        for (int round = 1; round <= options.rounds(); round++) {
            for (int index = 0; index < results.size(); index++) {
                Measurement result = index < clusters.size()
                        ? measure(
                                row,
                                clusters.get(index),
                                options.warmup().dividedBy(ROW_WARMUP_DIVISOR),
                                options.duration())
                        : measureFloor(row);
                progress("%s, round %s of %s, %s: %s"
                        .formatted(
                                row.name(), round, options.rounds(), columns().get(index), describe(row, result)));
                results.get(index).add(result);
            }
        }
        return results;
    }

    private Measurement measureFloor(Row row) throws IOException, InterruptedException, ExecutionException {
        try (Topic topic = FloorTopic.start(disk, row.partitions())) {
            Disk.sync();
            return Meter.measure(row.load(), topic, options.duration());
        }
    }

    /** Runs a load once for each duration, and returns the last result. Each call has its own topic, which can grow to tens of gigabytes. */
    private Measurement measure(Row row, Cluster cluster, Duration... durations)
            throws IOException, InterruptedException, ExecutionException {
        try (Topic topic = new Topic(cluster, row.name() + "-" + ++topicCount, row.partitions())) {
            topic.create(options.replicationFactor(), Map.of());
            Disk.sync();
            List<Measurement> results = new ArrayList<>();
            for (Duration duration : durations) {
                results.add(Meter.measure(row.load(), topic, duration));
            }
            topic.delete();
            topic.awaitRemoval();
            return results.get(results.size() - 1);
        }
    }

    private void plot(Row row, List<List<Measurement>> results) throws IOException {
        if (row.figures().contains(Figure.P99)) {
            Path file = Files.createDirectories(PLOTS).resolve(row.name() + ".svg");
            Files.writeString(
                    file,
                    LatencyPlot.draw(
                            row.description(),
                            columns().subList(0, results.size()),
                            results.stream().map(rounds -> rounds.get(0)).toList()));
        }
    }

    private static String describe(Row row, Measurement result) {
        return row.figures().stream()
                .map(figure -> figure.format(figure.of(result)) + " " + figure.label())
                .collect(Collectors.joining("; "));
    }

    private String describeRun() throws IOException, InterruptedException {
        return "Brokers: %s, replication factor %s, on %s CPUs that they share with the clients; %s.%s%n"
                        .formatted(
                                options.nodes(),
                                options.replicationFactor(),
                                Runtime.getRuntime().availableProcessors(),
                                javaVersion(),
                                options.settings().isEmpty() ? "" : " Millrace settings: " + options.settings() + ".")
                + "Records of 1 KB unless stated, with acks=all. Medians of %s rounds of %s s. CPU time is that of all brokers."
                        .formatted(options.rounds(), options.duration().toSeconds());
    }

    private String javaVersion() throws IOException, InterruptedException {
        try (ChildProcess java =
                ChildProcess.start("java", List.of(clusters.get(0).java(), "--version"))) {
            return java.awaitLine(line -> true, Await.PATIENCE);
        }
    }

    private void progress(String message) {
        long seconds = (System.nanoTime() - startNanos) / 1_000_000_000;
        PROGRESS.printf(Locale.ROOT, "%d:%02d %s%n", seconds / 60, seconds % 60, message);
    }

    @Override
    public void close() {
        clusters.forEach(Cluster::close);
    }
}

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
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Starts the clusters, runs each row against them in alternation, and prints the table. Progress goes to the standard error. Run by
 * {@code bin/benchmark}, which creates and removes the data directory.
 */
public final class Comparison implements AutoCloseable {
    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    private static final PrintStream PROGRESS = new PrintStream(System.err, true, StandardCharsets.UTF_8);

    /** Each row has its own warm-up, which lasts this fraction of the first one. */
    private static final int ROW_WARMUP_DIVISOR = 3;

    private final Options options;
    private final Disk disk;
    private final List<Cluster> clusters = new ArrayList<>();
    private final long startNanos = System.nanoTime();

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
        run(Row.WARMUP, options.warmup(), 0);
        Table table = new Table(clusters.stream().map(Cluster::name).toList());
        boolean complete = true;
        for (Row row : options.rows()) {
            try {
                table.add(row, run(row, options.warmup().dividedBy(ROW_WARMUP_DIVISOR), options.rounds()));
            } catch (ExecutionException | IllegalStateException | AssertionError failure) {
                progress(row.name() + " failed:");
                failure.printStackTrace(PROGRESS);
                table.addFailure(row);
                complete = false;
            }
        }
        progress("done");
        OUT.println(describeRun() + "\n" + diskDescription + "\n");
        OUT.print(table);
        return complete;
    }

    private void startClusters() throws IOException, InterruptedException {
        List<String> prefix = disk.commandPrefix();
        for (Path jar : options.jars()) {
            String name = options.jars().size() == 1 ? "Millrace" : jar.toString();
            progress("starting " + name);
            Path home = Files.createTempDirectory(disk.directory(), "millrace");
            clusters.add(Cluster.millrace(name, jar, home, options, prefix));
        }
        if (options.withKafka()) {
            progress("starting Kafka");
            Path home = Files.createTempDirectory(disk.directory(), "kafka");
            clusters.add(0, Cluster.kafka(clusters.get(0).java(), home, options.nodes(), prefix));
        }
    }

    /** Returns the measured rounds of each cluster. Round 0 is the warm-up. */
    private List<List<Measurement>> run(Row row, Duration warmup, int rounds)
            throws IOException, InterruptedException, ExecutionException {
        List<Topic> topics = new ArrayList<>();
        List<List<Measurement>> results = new ArrayList<>();
        try {
            for (Cluster cluster : clusters) {
                Topic topic = new Topic(cluster.bootstrap(), row.name(), row.partitions());
                topics.add(topic);
                topic.create(options.replicationFactor());
                results.add(new ArrayList<>());
            }
            for (int round = 0; round <= rounds; round++) {
                for (int index = 0; index < clusters.size(); index++) {
                    Cluster cluster = clusters.get(index);
                    disk.sync();
                    Measurement result = Meter.measure(
                            row.load(), topics.get(index), round == 0 ? warmup : options.duration(), cluster::cpuTime);
                    String step = round == 0 ? "warm-up" : "round " + round + " of " + rounds;
                    progress(row.name() + ", " + step + ", " + cluster.name() + ": " + describe(row, result));
                    if (round > 0) {
                        results.get(index).add(result);
                    }
                }
            }
            for (Topic topic : topics) {
                topic.delete();
            }
        } finally {
            topics.forEach(Topic::close);
        }
        return results;
    }

    private static String describe(Row row, Measurement result) {
        return row.figures().stream()
                .map(figure -> figure.format(figure.of(result)) + " " + figure.label())
                .collect(Collectors.joining("; "));
    }

    private String describeRun() throws IOException, InterruptedException {
        return "Brokers: %d, replication factor %d, on %d CPUs that they share with the clients; %s.%s%n"
                        .formatted(
                                options.nodes(),
                                options.replicationFactor(),
                                Runtime.getRuntime().availableProcessors(),
                                javaVersion(),
                                options.settings().isEmpty() ? "" : " Millrace settings: " + options.settings() + ".")
                + "Records of 1 KB with acks=all. Medians of %d rounds of %d s. CPU time is that of all brokers."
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
        PROGRESS.printf("%d:%02d %s%n", seconds / 60, seconds % 60, message);
    }

    @Override
    public void close() {
        clusters.forEach(Cluster::close);
    }
}

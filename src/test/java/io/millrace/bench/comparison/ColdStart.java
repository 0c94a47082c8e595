package io.millrace.bench.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs each round of a row on new brokers, and reports throughput and latency by their age. Confined to one thread. */
final class ColdStart {
    private static final List<Figure> FIGURES = List.of(Figure.RECORDS_PER_SECOND, Figure.P99);
    private static final Duration CLIENT_WARMUP = Duration.ofSeconds(8);
    private static final int SINGLE_SECONDS = 10;

    private final Options options;
    private final Servers servers;
    private final Consumer<String> progress;

    /** A range of seconds, which count from 1. */
    record Window(int first, int last) {
        @Override
        public String toString() {
            return first == last ? "second " + first : "seconds " + first + " to " + last;
        }
    }

    ColdStart(Options options, Servers servers, Consumer<String> progress) {
        this.options = options;
        this.servers = servers;
        this.progress = progress;
    }

    /** Returns each of the first seconds, three sums of the start, and the last ten seconds, which show the warm broker. */
    static List<Window> windows(int seconds) {
        return Stream.concat(
                        IntStream.rangeClosed(1, SINGLE_SECONDS).mapToObj(second -> new Window(second, second)),
                        Stream.of(
                                new Window(1, 6),
                                new Window(2, 10),
                                new Window(1, 35),
                                new Window(Math.max(1, seconds - 9), seconds)))
                .filter(window -> window.last() <= seconds)
                .distinct()
                .toList();
    }

    void run(Row row, Table table) throws IOException, InterruptedException, ExecutionException {
        List<String> names = servers.names();
        int seconds = (int) options.duration().toSeconds();
        progress.accept("warming up the clients of " + row.name());
        measure(row, names.size() - 1, CLIENT_WARMUP);
        List<List<Meter.Round>> columns = Stream.<List<Meter.Round>>generate(ArrayList::new)
                .limit(names.size())
                .toList();
        for (int round = 1; round <= options.rounds(); round++) {
            for (int index = 0; index < names.size(); index++) {
                Meter.Round result = measure(row, index, options.duration());
                columns.get(index).add(result);
                for (Figure figure : FIGURES) {
                    progress.accept("%s, round %s, %s, %s by the second: %s"
                            .formatted(
                                    row.name(),
                                    round,
                                    names.get(index),
                                    figure.label(),
                                    bySecond(result, figure, seconds)));
                }
            }
        }
        for (Window window : windows(seconds)) {
            table.add(
                    row.name() + ", " + window,
                    FIGURES,
                    columns.stream()
                            .map(rounds -> rounds.stream()
                                    .map(round -> round.during(window.first(), window.last()))
                                    .toList())
                            .toList());
        }
    }

    private Meter.Round measure(Row row, int index, Duration duration)
            throws IOException, InterruptedException, ExecutionException {
        try (Cluster cluster = servers.start(index);
                Topic topic = new Topic(cluster, row.name(), row.partitions())) {
            topic.create(options.replicationFactor(), Map.of());
            Disk.sync();
            return Meter.measure(row.load(), topic, Duration.ZERO, duration);
        }
    }

    private static String bySecond(Meter.Round round, Figure figure, int seconds) {
        return IntStream.rangeClosed(1, seconds)
                .mapToObj(second -> figure.format(figure.of(round.during(second, second))))
                .collect(Collectors.joining(" "));
    }
}

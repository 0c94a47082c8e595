package io.millrace.model;

import io.millrace.model.cluster.Brokers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The program behind {@code scripts/model-test}, which passes its options as system properties. */
public final class ModelSearch {
    private final int topics = Integer.parseInt(option("topics", "24"));
    private final int restarts = Integer.parseInt(option("restarts", "2"));
    private final Duration shrinkTime = Duration.parse("PT" + option("shrink", "5m"));
    private final List<String> only = list(option("only", ""));
    private final List<String> without = list(option("without", ""));
    private final String replay = option("replay", "");
    private final long firstSeed = Long.parseLong(option("seed", "0"));
    private final Set<String> findings = new TreeSet<>();
    private long sequences;

    private ModelSearch() {
        Stream.concat(only.stream(), without.stream()).forEach(Actions::named);
    }

    public static void main(String[] arguments) throws Exception {
        ModelSearch search = new ModelSearch();
        List<String> sizes = list(option("nodes", "1,3"));
        Duration each = Duration.parse("PT" + option("for", "30m")).dividedBy(sizes.size());
        for (String size : sizes) {
            Brokers brokers = new Brokers(Path.of(arguments[0], "nodes-" + size), Integer.parseInt(size));
            try (brokers) {
                brokers.start();
                search.run(brokers, each);
            }
            brokers.errors().stream().limit(10).forEach(search.findings::add);
        }
        search.findings.forEach(finding -> System.out.println("Found: " + finding));
        System.out.printf(
                "%s: %s sequences from seed %s on %s brokers, %s findings%n",
                search.findings.isEmpty() ? "PASSED" : "FAILED",
                search.sequences,
                search.firstSeed,
                String.join(" and ", sizes),
                search.findings.size());
        System.exit(search.findings.isEmpty() ? 0 : 1);
    }

    private void run(Brokers brokers, Duration time) {
        long startNanos = System.nanoTime();
        List<Failure> failures = new ArrayList<>();
        do {
            List<List<Step>> round =
                    replay.isEmpty() ? draw() : replay.lines().map(Step::parse).toList();
            failures.addAll(
                    replay.isEmpty()
                            ? Round.explore(brokers, round)
                            : Round.replay(brokers, round).stream()
                                    .flatMap(Optional::stream)
                                    .toList());
            sequences += round.size();
            System.out.printf(
                    "%s, %s s: %s sequences, %s failures%n",
                    brokers, Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), sequences, failures.size());
        } while (replay.isEmpty() && System.nanoTime() - startNanos < time.toNanos());
        failures.sort(Comparator.comparingInt(failure -> failure.steps().size()));
        for (Failure failure : failures) {
            if (findings.add(failure.kind())) {
                System.out.println("Shrinking " + failure.steps().size() + " steps: " + failure.kind());
                System.out.println("SHORTEST "
                        + Shrinker.shrink(failure, shrinkTime, candidates -> Round.replay(brokers, candidates)));
            }
        }
    }

    private List<List<Step>> draw() {
        return LongStream.range(sequences, sequences + topics)
                .mapToObj(index -> Actions.sequence(firstSeed + index, restarts, only).stream()
                        .filter(step -> !without.contains(step.action()))
                        .toList())
                .toList();
    }

    private static String option(String name, String fallback) {
        return System.getProperty("millrace.model." + name, fallback);
    }

    private static List<String> list(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }
}

package io.millrace.differential;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Runs the sequences of consecutive seeds, several at a time. The sequences of a round share one restart of the
 * brokers. A difference counts if it appears again when its sequence is replayed.
 */
public final class DifferentialSearch {
    private static final int THREADS = 6;
    private static final int SEQUENCES_PER_ROUND = 400;
    private static final int ROUNDS_PER_BROKERS = 10;
    private static final Duration SHRINK_BUDGET = Duration.ofSeconds(Long.getLong("millrace.differential.shrink", 60));

    private final Brokers brokers;
    private final Coverage coverage = new Coverage();
    private final Map<String, Difference> confirmed = new LinkedHashMap<>();
    private final List<String> unrepeated = new ArrayList<>();
    private int sequences;

    /** Alternates between rounds. The replays of a round restart Millrace in the same way as its sequences. */
    private boolean kill = true;

    DifferentialSearch(Brokers brokers) {
        this.brokers = brokers;
    }

    /** Arguments: a directory, and either a duration and the first seed, or the sequences to replay, one per line. */
    public static void main(String[] args) throws Exception {
        boolean passed;
        try (Brokers brokers = new Brokers(Path.of(args[0]))) {
            brokers.start();
            DifferentialSearch search = new DifferentialSearch(brokers);
            passed = args.length == 2
                    ? search.replayAndPrint(args[1])
                    : search.search(Duration.parse("PT" + args[1].toUpperCase(Locale.ROOT)), Long.parseLong(args[2]));
        }
        System.exit(passed ? 0 : 1);
    }

    private boolean search(Duration duration, long firstSeed) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + duration.toNanos();
        long seed = firstSeed;
        int rounds = 0;
        do {
            if (++rounds % ROUNDS_PER_BROKERS == 0) {
                brokers.replace();
            }
            try {
                round(seed, SEQUENCES_PER_ROUND, endNanos);
            } finally {
                brokers.printExited();
            }
            seed += SEQUENCES_PER_ROUND;
        } while (System.nanoTime() < endNanos);
        System.out.print(coverage);
        System.out.printf("Did not repeat: %s %s%n", unrepeated.size(), unrepeated);
        System.out.printf("Unlisted differences: %s %s%n", confirmed.size(), confirmed.keySet());
        return confirmed.isEmpty();
    }

    /** A sequence with a restart runs twice: with Millrace killed, and with a clean shutdown. */
    private boolean replayAndPrint(String lines) {
        List<String> all = lines.lines().filter(line -> !line.isBlank()).toList();
        List<Optional<Difference>> results =
                new ArrayList<>(replayAll(all.stream().map(Step::parseAll).toList()));
        kill = false;
        results.addAll(replayAll(all.stream()
                .map(Step::parseAll)
                .filter(steps ->
                        steps.stream().anyMatch(step -> step.operation().equals(Comparison.RESTART)))
                .toList()));
        List<String> found = results.stream()
                .flatMap(Optional::stream)
                .map(difference -> "DIFFERENCE\n" + difference)
                .distinct()
                .toList();
        System.out.println(found.isEmpty() ? "No unlisted difference." : String.join("\n", found));
        return found.isEmpty();
    }

    Collection<Difference> differences() {
        return confirmed.values();
    }

    Coverage coverage() {
        return coverage;
    }

    /** Runs a range of seeds. No sequence starts after {@code endNanos}. */
    void round(long firstSeed, int count, long endNanos) {
        List<Comparison> comparisons = new CopyOnWriteArrayList<>();
        List<Comparison> waiting = new CopyOnWriteArrayList<>();
        inParallel(LongStream.range(firstSeed, firstSeed + count).boxed().toList(), seed -> {
            if (System.nanoTime() - endNanos < 0) {
                Comparison comparison = new Comparison(
                        brokers,
                        Scenario.sequence(seed),
                        coverage,
                        found ->
                                System.out.println("CANDIDATE from seed " + seed + ": " + found.kind() + "\n" + found));
                comparisons.add(comparison);
                if (!comparison.advance()) {
                    waiting.add(comparison);
                }
            }
        });
        finish(waiting);
        sequences += comparisons.size();
        confirm(comparisons.stream()
                .flatMap(comparison -> comparison.difference().stream())
                .toList());
        kill = !kill;
        System.out.printf(
                "Seeds from %s: %s sequences, %s steps and %s restarts so far; %s unlisted differences, %s that did not repeat%n",
                firstSeed, sequences, coverage.steps(), brokers.restarts(), confirmed.size(), unrepeated.size());
    }

    private void confirm(List<Difference> found) {
        List<Difference> candidates = found.stream()
                .filter(difference -> !confirmed.containsKey(difference.kind()))
                .toList();
        List<Optional<Difference>> replays =
                replayAll(candidates.stream().map(Difference::steps).toList());
        for (int i = 0; i < candidates.size(); i++) {
            Difference first = candidates.get(i);
            if (replays.get(i)
                    .filter(again -> again.kind().equals(first.kind()))
                    .isEmpty()) {
                unrepeated.add(first.kind());
                System.out.println("NOT REPEATED " + first.kind() + "\n" + first);
            } else if (!confirmed.containsKey(first.kind())) {
                Difference shortest = Shrinker.shrink(first, SHRINK_BUDGET, this::replay);
                confirmed.put(first.kind(), shortest);
                System.out.println("DIFFERENCE " + first.kind() + "\n" + shortest);
            }
        }
    }

    private Optional<Difference> replay(List<Step> steps) {
        return replayAll(List.of(steps)).get(0);
    }

    /** Returns the result of each sequence, in their order. The sequences share their restarts. */
    List<Optional<Difference>> replayAll(List<List<Step>> all) {
        List<Comparison> replays = all.stream()
                .map(steps -> new Comparison(brokers, steps, new Coverage(), found -> {}))
                .toList();
        finish(advance(replays));
        return replays.stream().map(Comparison::difference).toList();
    }

    /** Restarts the brokers until all comparisons that wait for a restart have ended. */
    private void finish(List<Comparison> comparisons) {
        for (List<Comparison> waiting = comparisons; !waiting.isEmpty(); waiting = advance(waiting)) {
            try {
                brokers.restart(kill);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("The brokers did not restart", e);
            }
        }
    }

    /** Returns the comparisons that wait for a restart. */
    private static List<Comparison> advance(List<Comparison> comparisons) {
        List<Comparison> waiting = new CopyOnWriteArrayList<>();
        inParallel(comparisons, comparison -> {
            if (!comparison.advance()) {
                waiting.add(comparison);
            }
        });
        return waiting;
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
    }
}

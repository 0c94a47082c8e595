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

    /** Arguments: a directory, and either a duration and the first seed, or the steps to replay. */
    public static void main(String[] args) throws Exception {
        boolean passed;
        try (Brokers brokers = new Brokers(Path.of(args[0]))) {
            brokers.start();
            DifferentialSearch search = new DifferentialSearch(brokers);
            if (args.length == 2) {
                Optional<Difference> difference = search.replay(Step.parseAll(args[1]));
                if (difference.isEmpty() && brokers.restarts() > 0) {
                    search.kill = false;
                    difference = search.replay(Step.parseAll(args[1]));
                }
                System.out.println(
                        difference.map(found -> "DIFFERENCE\n" + found).orElse("No unlisted difference."));
                passed = difference.isEmpty();
            } else {
                long endNanos = System.nanoTime()
                        + Duration.parse("PT" + args[1].toUpperCase(Locale.ROOT))
                                .toNanos();
                long seed = Long.parseLong(args[2]);
                int rounds = 0;
                do {
                    if (++rounds % ROUNDS_PER_BROKERS == 0) {
                        brokers.replace();
                    }
                    search.round(seed, SEQUENCES_PER_ROUND, endNanos);
                    seed += SEQUENCES_PER_ROUND;
                } while (System.nanoTime() < endNanos);
                System.out.print(search.coverage);
                System.out.printf("Did not repeat: %d %s%n", search.unrepeated.size(), search.unrepeated);
                System.out.printf("Unlisted differences: %d %s%n", search.confirmed.size(), search.confirmed.keySet());
                passed = search.differences().isEmpty();
            }
        }
        System.exit(passed ? 0 : 1);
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
                Comparison comparison = new Comparison(brokers, Scenario.sequence(seed), coverage);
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
                "Seeds from %d: %d sequences, %d steps and %d restarts so far; %d unlisted differences, %d that did not repeat%n",
                firstSeed, sequences, coverage.steps(), brokers.restarts(), confirmed.size(), unrepeated.size());
    }

    private void confirm(List<Difference> found) {
        List<Difference> candidates = found.stream()
                .filter(difference -> !confirmed.containsKey(difference.kind()))
                .toList();
        List<Comparison> replays = candidates.stream()
                .map(difference -> new Comparison(brokers, difference.steps(), new Coverage()))
                .toList();
        finish(advance(replays));
        for (int i = 0; i < candidates.size(); i++) {
            Difference first = candidates.get(i);
            if (replays.get(i)
                    .difference()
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
        Comparison comparison = new Comparison(brokers, steps, new Coverage());
        finish(advance(List.of(comparison)));
        return comparison.difference();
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

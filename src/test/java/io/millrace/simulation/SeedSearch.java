package io.millrace.simulation;

import io.millrace.simulation.check.Coverage;
import io.millrace.simulation.check.Violation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs a range of seeds, and shrinks the first failures of each kind. {@code scripts/simulate} starts it. */
public final class SeedSearch {
    private static final int TRACES_PER_KIND = Integer.getInteger("simulation.traces", 1);
    private static final int PROGRESS_SEEDS = 5_000;

    /** Narrow a search to the scenarios that have one of these actions, and none of those. */
    private static final List<String> WITH = actions("simulation.with");

    private static final List<String> WITHOUT = actions("simulation.without");

    private static final boolean STANDALONE_ONLY = Boolean.getBoolean("simulation.standalone");

    final Coverage coverage = new Coverage();
    final Map<String, List<Long>> failedSeeds = new TreeMap<>();
    private final Consumer<String> output;

    SeedSearch(Consumer<String> output) {
        this.output = output;
    }

    private static List<String> actions(String property) {
        return Stream.of(System.getProperty(property, "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> Action.valueOf(name).name())
                .toList();
    }

    /** Takes the first seed and the number of seeds. The trace of a single seed includes the brokers' logs. */
    public static void main(String[] arguments) {
        SeedSearch search = new SeedSearch(System.out::println);
        search.run(Long.parseLong(arguments[0]), Long.parseLong(arguments[1]));
        System.exit(search.failedSeeds.isEmpty() ? 0 : 1);
    }

    void run(long firstSeed, long count) {
        long startNanos = System.nanoTime();
        long events = 0;
        Iterator<Scenario> scenarios = LongStream.iterate(firstSeed, seed -> seed + 1)
                .mapToObj(Scenario::of)
                .filter(scenario -> (WITH.isEmpty() || scenario.usesAny(WITH)) && !scenario.usesAny(WITHOUT))
                .filter(scenario -> scenario.standalone() || !STANDALONE_ONLY)
                .iterator();
        for (long done = 1; done <= count; done++) {
            Scenario scenario = scenarios.next();
            Simulation.Result result = Simulation.run(scenario, coverage, false);
            events += result.events();
            result.kind().ifPresent(kind -> report(scenario, kind, count == 1));
            if (done % PROGRESS_SEEDS == 0 || done == count) {
                output.accept("%s of %s seeds, %s failed, %s events, %s s"
                        .formatted(
                                done,
                                count,
                                failedSeeds.values().stream()
                                        .mapToInt(List::size)
                                        .sum(),
                                events,
                                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)));
            }
        }
        output.accept(coverage.toString());
        failedSeeds.forEach((kind, seeds) -> output.accept(
                kind + ": " + seeds.size() + " seeds, first " + seeds.subList(0, Math.min(10, seeds.size()))));
    }

    private void report(Scenario scenario, String kind, boolean withLogs) {
        List<Long> seeds = failedSeeds.computeIfAbsent(kind, first -> new ArrayList<>());
        seeds.add(scenario.seed());
        if (seeds.size() <= TRACES_PER_KIND) {
            Scenario shrunk = scenario.shrink(shorter ->
                    Simulation.run(shorter, new Coverage(), false).kind().equals(Optional.of(kind)));
            Simulation.Result result = Simulation.run(shrunk, new Coverage(), withLogs);
            output.accept("scripts/simulate --seed " + scenario.seed() + "\n  " + String.join("\n  ", result.trace()));
            result.failure()
                    .filter(failure -> !(failure instanceof Violation))
                    .map(failure -> Objects.requireNonNullElse(failure.getCause(), failure))
                    .ifPresent(bug -> Stream.of(bug.getStackTrace())
                            .limit(12)
                            .forEach(frame -> output.accept("    at " + frame)));
        } else {
            output.accept("scripts/simulate --seed " + scenario.seed() + ": " + kind);
        }
    }
}

package io.millrace.differential;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Sends every {@link RequestTemplate} to both brokers at each of a list of sizes. Unlike a random sequence, it continues
 * after a difference, because all steps share state that takes long to create.
 */
public final class LargeRequests {
    /** With an authorizer, so that ACLs can be created. Background tasks visit every log, so they run less often. */
    static final Map<String, String> SETTINGS = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS",
            // As with the default of 50, the groups of one request do not all wait for one coordinator partition.
            "offsets.topic.num.partitions", "4",
            "group.streams.initial.rebalance.delay.ms", "0",
            "log.retention.check.interval.ms", "300000",
            "log.cleaner.backoff.ms", "15000");

    /** Both sides of each size at which an encoding changes, a table grows, or one of the brokers has a limit. */
    private static final List<Integer> SIZES =
            List.of(126, 127, 250, 251, 256, 257, 500, 501, 1_000, 1_001, 2_000, 2_001, 4_097, 10_000, 10_001, 16_383);

    /** The most topics, partitions of one topic, groups and members that exist. */
    private static final int MAX_EXISTING = 2_001;

    private LargeRequests() {}

    /** Arguments: a directory, and either {@code all} or sizes that are separated by commas. */
    public static void main(String[] args) throws Exception {
        List<Integer> sizes = args[1].equals("all")
                ? SIZES
                : Stream.of(args[1].split(",")).map(Integer::valueOf).toList();
        List<Difference> differences;
        try (Brokers brokers = new Brokers(Path.of(args[0]), SETTINGS)) {
            brokers.start();
            differences = compare(brokers, sizes, Math.min(MAX_EXISTING, Collections.max(sizes)));
            brokers.printExited();
        }
        System.out.println("Unlisted differences: " + differences.size());
        System.exit(differences.isEmpty() ? 0 : 1);
    }

    /** Returns the unlisted differences. {@code existing} is the size of the setup requests. */
    static List<Difference> compare(Brokers brokers, List<Integer> sizes, int existing) {
        List<Difference> differences = new ArrayList<>();
        Coverage coverage = new Coverage();
        List<Session> sessions = brokers.newSessions();
        try (Session kafka = sessions.get(0);
                Session millrace = sessions.get(1)) {
            for (Step step : steps(sizes, existing)) {
                CompletableFuture<Observation> expected = CompletableFuture.supplyAsync(() -> kafka.run(step));
                Observation actual = millrace.run(step);
                List<Difference.Field> unlisted = new ArrayList<>();
                Set<Allowance> used = new HashSet<>();
                for (Difference.Field field : Difference.between(expected.join(), actual)) {
                    Allowances.find(List.of(step), field).ifPresentOrElse(used::add, () -> unlisted.add(field));
                }
                coverage.count(step, expected.join(), used);
                if (!unlisted.isEmpty()) {
                    Difference difference = new Difference(List.of(step), unlisted);
                    differences.add(difference);
                    System.out.println("DIFFERENCE " + step + "\n" + difference.printFields());
                }
            }
        }
        System.out.print(coverage);
        return differences;
    }

    private static List<Step> steps(List<Integer> sizes, int existing) {
        List<Step> steps = new ArrayList<>();
        RequestTemplate.ALL.stream()
                .filter(RequestTemplate::isSetup)
                .forEach(template -> steps.add(step(template, existing)));
        for (int size : sizes) {
            RequestTemplate.ALL.stream()
                    .filter(template -> !template.isSetup())
                    .forEach(template -> steps.add(step(template, size)));
            if (size <= LargeOperations.MAX_RANGES) {
                steps.add(Step.parse("acknowledge-ranges size=" + size, null));
            }
        }
        return steps;
    }

    private static Step step(RequestTemplate template, int size) {
        return Step.parse("large request=" + template.name() + " size=" + size, null);
    }
}

package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.compare.Difference.Severity;
import io.millrace.feature.mirror.compare.Report;
import io.millrace.feature.mirror.http.LinkVerification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of comparing two clusters. Immutable.
 *
 * @param omitted how many more differences there are
 */
record Verification(int partitions, List<Difference> differences, int omitted, Set<Check> skipped) {
    /** Long enough for a new topic or a new leader to be picked up. */
    static final Duration SETTLE = Duration.ofSeconds(12);

    private static final long RETRY_MS = 1_000;

    /** The result of a comparison that ran in this process, ordered and limited like the report of a broker. */
    static Verification of(int partitions, List<Difference> all, Set<Check> skipped) {
        Report report = Report.of(
                partitions,
                0,
                all.stream()
                        .filter(difference -> !skipped.contains(difference.check()))
                        .toList());
        return new Verification(report.partitions(), report.differences(), report.omitted(), skipped);
    }

    static Verification parse(LinkVerification report, Set<Check> skipped) {
        return new Verification(report.partitions(), report.toDifferences(), report.omitted(), skipped);
    }

    static List<String> labels(Set<Check> checks) {
        return checks.stream().map(Check::label).toList();
    }

    LinkVerification toResponse() {
        return LinkVerification.of(new Report(partitions, 0, differences, omitted));
    }

    /** Verifies a link repeatedly until nothing blocks or the timeout expires. */
    static Verification run(
            LinkClient linkClient, Clock clock, String link, List<String> topics, Set<Check> skipped, Duration timeout)
            throws InterruptedException {
        return retry(linkClient, clock, link, topics, skipped, timeout, Verification::blocks);
    }

    /** Looks for records that only the source has in promoted topics. They will never arrive, so only an unknown result is retried. */
    static Verification checkUnmirrored(LinkClient linkClient, Clock clock, String link, List<String> topics)
            throws InterruptedException {
        return retry(
                linkClient,
                clock,
                link,
                topics,
                Set.copyOf(Check.skippable()),
                SETTLE,
                result -> result.has(Severity.UNKNOWN));
    }

    private static Verification retry(
            LinkClient linkClient,
            Clock clock,
            String link,
            List<String> topics,
            Set<Check> skipped,
            Duration timeout,
            Predicate<Verification> again)
            throws InterruptedException {
        long deadlineMs = clock.monotonicMs() + timeout.toMillis();
        while (true) {
            Verification result =
                    parse(linkClient.verify(link, new LinkVerification.Request(topics, labels(skipped))), skipped);
            if (!again.test(result) || clock.monotonicMs() >= deadlineMs) {
                return result;
            }
            Thread.sleep(RETRY_MS);
        }
    }

    boolean blocks() {
        return differences.stream().anyMatch(Difference::blocks);
    }

    boolean has(Severity severity) {
        return differences.stream().anyMatch(difference -> difference.severity() == severity);
    }

    /** The differences, one on each line. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(
                differences.stream().map(difference -> "  " + difference).toList());
        if (omitted > 0) {
            lines.add("  and " + omitted + " more");
        }
        return lines;
    }

    /** What passed, for a verification that does not block. */
    String summary() {
        return "Verified " + DisplayFormat.count(partitions, "partition")
                + (differences.isEmpty()
                        ? ": no differences."
                        : ", with " + DisplayFormat.count(differences.size() + omitted, "warning") + ".")
                + (skipped.isEmpty()
                        ? ""
                        : " Not checked: " + skipped.stream().map(Check::label).collect(Collectors.joining(", "))
                                + ".");
    }

    /**
     * Prints the result, and ends the command if there is a difference or an unknown.
     *
     * @param state what the user needs to know about the two clusters then
     */
    void require(Console console, String state) {
        lines().forEach(console::printErr);
        if (blocks()) {
            throw CommandFailure.failed("Verification failed. " + state);
        }
        console.printErr(summary());
    }
}

package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.LinkStatus.Partition;
import io.millrace.feature.mirror.http.LinkStatus.Topic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** Shows the progress of a migration until it has caught up. Confined to its command. */
final class MigrationTable {
    private static final long POLL_INTERVAL_MS = 1_000;
    private static final long CAUGHT_UP_MS = 2_000;
    private static final int ROWS = 15;
    /** The number of recent polls used for the rate; older ones say little about the current rate. */
    private static final int MAX_SAMPLES = 10;

    private final Console console;
    private final Clock clock;
    private final LinkClient linkClient;
    private final String link;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private List<String> shown = List.of();

    private record Sample(long atMs, long records, long bytes) {}

    MigrationTable(Console console, Clock clock, LinkClient linkClient, String link) {
        this.console = console;
        this.clock = clock;
        this.linkClient = linkClient;
        this.link = link;
    }

    /** Shows the progress until the mirror has caught up, then verifies it. Returns the status of the link, or ends the command. */
    LinkStatus awaitVerified(Set<Check> skipped) throws InterruptedException {
        long deadlineMs = clock.monotonicMs() + Verification.SETTLE.toMillis();
        while (true) {
            LinkStatus now = linkClient.describeWithRetry(link);
            List<Topic> topics = now.topics();
            if (now.mirroringTopics() > 0 || topics.isEmpty()) {
                print(now, topics);
            }
            if (now.settings().paused()) {
                throw CommandFailure.failed("The link is paused. Resume it with: millrace mirror resume " + link);
            }
            boolean expired = clock.monotonicMs() >= deadlineMs;
            if (!topics.stream().allMatch(MigrationTable::isSettled)) {
                deadlineMs = clock.monotonicMs() + Verification.SETTLE.toMillis();
            } else if (!topics.isEmpty() || expired) {
                Verification result = Verification.run(linkClient, clock, link, List.of(), skipped, Duration.ZERO);
                if (!result.blocks() || expired) {
                    result.require(
                            console,
                            "The link is still running. Fix the causes, then run 'millrace mirror verify " + link
                                    + "'.");
                    if (topics.isEmpty()) {
                        throw CommandFailure.failed(
                                "No topics are mirrored. The source has no topics that match the link's filter and that its"
                                        + " user is authorized to describe.");
                    }
                    return now;
                }
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    private void print(LinkStatus now, List<Topic> topics) {
        boolean terminal = Console.isTerminal();
        samples.addLast(new Sample(
                clock.monotonicMs(),
                topics.stream().mapToLong(Topic::end).sum(),
                topics.stream().mapToLong(Topic::bytes).sum()));
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
        List<String> lines = new ArrayList<>(terminal ? rows(topics) : List.of());
        lines.add(total(now));
        lines.addAll(MirrorDescribeCommand.errors(now));
        if (terminal && !shown.isEmpty()) {
            console.eraseLines(shown.size());
        }
        if (terminal || !lines.equals(shown)) {
            lines.forEach(console::printErr);
        }
        shown = lines;
    }

    /** Returns whether each partition has caught up or has an error, so that waiting is pointless. */
    private static boolean isSettled(Topic topic) {
        List<Partition> partitions = topic.partitions();
        Predicate<Partition> failed = partition -> partition.error() != null;
        Predicate<Partition> caughtUp = partition -> !partition.initialSync() && partition.lagMs() < CAUGHT_UP_MS;
        return (topic.lagKnown() || partitions.stream().anyMatch(failed))
                && partitions.stream().allMatch(caughtUp.or(failed));
    }

    private static List<String> rows(List<Topic> topics) {
        Table table = new Table("topic", "mirrored records", "lag", "progress");
        topics.stream()
                .sorted(Comparator.comparingLong(Topic::lagRecords).reversed())
                .limit(ROWS)
                .forEach(topic -> table.row(
                        topic.topic(),
                        topic.end(),
                        MirrorDescribeCommand.formatRecordLag(topic),
                        topic.lagKnown() ? percent(topic.end(), topic.lagRecords()) + " %" : "unknown"));
        return table.lines();
    }

    private String total(LinkStatus now) {
        if (now.topics().stream().allMatch(topic -> topic.sourceEnd() == 0)) {
            return "Waiting for end offsets from the source.";
        }
        long missing = now.lagRecords();
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        if (!now.lagKnown()) {
            return DisplayFormat.count(last.records(), "record") + " mirrored, lag: "
                    + MirrorDescribeCommand.formatRecordLag(now);
        }
        double seconds = Math.max(1, last.atMs() - first.atMs()) / 1e3;
        double rate = (last.records() - first.records()) / seconds;
        String left = missing == 0
                ? ""
                : rate < 1 ? ", no progress" : ", " + CompactDurations.of(Math.round(missing / rate)) + " remaining";
        return String.format(
                Locale.ROOT,
                "%d %% of %s, %,.0f records/s, %s/s%s",
                percent(last.records(), missing),
                DisplayFormat.count(last.records() + missing, "record"),
                rate,
                DisplayFormat.bytes((last.bytes() - first.bytes()) / seconds),
                left);
    }

    private static long percent(long here, long missing) {
        return here + missing == 0 ? 100 : here * 100 / (here + missing);
    }
}

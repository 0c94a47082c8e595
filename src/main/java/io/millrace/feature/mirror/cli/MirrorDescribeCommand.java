package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.mirror.http.LinkSettings;
import io.millrace.feature.mirror.http.LinkStatus;
import io.millrace.feature.mirror.http.LinkStatus.Failure;
import io.millrace.feature.mirror.http.LinkStatus.Partition;
import io.millrace.feature.mirror.http.LinkStatus.Topic;
import io.millrace.feature.mirror.http.MirrorLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the lag and errors of a link's mirror topics. */
@Command(
        name = "describe",
        description = "Show the lag and errors of a link's topics, and what a failover would lose now.")
final class MirrorDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "link", description = "Link name. Optional if there is only one link.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--partitions", description = "Show each partition.")
    private boolean partitions;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    MirrorDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        LinkStatus link = linkClient.describe(linkClient.name(name));
        json.print(console, link, this::print);
        CommandFailure.requireAllResponded(link.unresponsiveBrokers());
        return ExitCode.OK;
    }

    private void print(LinkStatus link) {
        settings(link.settings()).forEach(console::printlnAndFlush);
        Table table = partitions
                ? new Table("topic", "partition", "end offset", "source end offset", "lag", "time lag")
                : new Table("topic", "state", "lag", "time lag");
        for (Topic topic : link.topics()) {
            if (partitions) {
                topic.partitions()
                        .forEach(partition -> table.row(
                                topic.topic(),
                                partition.partition(),
                                partition.end(),
                                partition.sourceEnd() == null ? "?" : partition.sourceEnd(),
                                formatRecordLag(partition),
                                formatTimeLag(partition)));
            } else {
                boolean follows = topic.isMirroring();
                table.row(
                        topic.topic(),
                        follows ? "mirroring" : "promoted",
                        follows ? formatRecordLag(topic) : "-",
                        follows ? formatTimeLag(topic) : "-");
            }
        }
        table.print(console);
        errors(link).forEach(console::printlnAndFlush);
        if (link.mirroringTopics() > 0) {
            console.printlnAndFlush("A failover now would lose " + describeLoss(link)
                    + (offsetsStalled(link)
                            ? ". Groups whose committed offsets are not mirrored would lose their progress."
                            : ". Groups would also lose their most recent offset commits."));
        }
    }

    static List<String> settings(LinkSettings link) {
        List<String> lines = new ArrayList<>();
        lines.add("Link " + link.name() + " mirrors from " + link.source() + ".");
        describeFilter("topics", link.topicIncludes(), link.topicExcludes()).ifPresent(lines::add);
        describeFilter("groups", link.groupIncludes(), link.groupExcludes()).ifPresent(lines::add);
        if (link.rules()) {
            lines.add("It mirrors ACLs.");
        }
        long throttle = link.maxBytesPerSecond();
        if (throttle > 0) {
            lines.add("It is throttled to " + DisplayFormat.bytes((double) throttle) + "/s.");
        }
        if (link.paused()) {
            lines.add("It is paused.");
        }
        return lines;
    }

    private static Optional<String> describeFilter(String kind, List<String> includes, List<String> excludes) {
        return includes.equals(List.of("*")) && excludes.isEmpty()
                ? Optional.empty()
                : Optional.of("It mirrors the " + kind + " " + String.join(", ", includes)
                        + (excludes.isEmpty() ? "" : ", except " + String.join(", ", excludes)) + ".");
    }

    /** Formats the record lag of a link, topic or partition. */
    static String formatRecordLag(MirrorLag status) {
        long records = status.lagRecords();
        if (status.lagKnown()) {
            return Long.toString(records);
        }
        return records == 0 ? "unknown" : "at least " + records;
    }

    /**
     * Formats the time lag of a link, topic or partition. Partitions without a report add nothing, so 0 proves nothing
     * while the lag is unknown.
     */
    static String formatTimeLag(MirrorLag status) {
        long ms = status.lagMs();
        return ms < 1_000 && !status.lagKnown() ? "unknown" : CompactDurations.formatLag(ms);
    }

    static boolean offsetsStalled(LinkStatus link) {
        return !errors(link, "offsets").isEmpty();
    }

    /** The errors of one kind. */
    static List<String> errors(LinkStatus link, String kind) {
        return link.errors().stream()
                .filter(failure -> kind.equals(failure.kind()))
                .map(Failure::error)
                .distinct()
                .toList();
    }

    /** Describes the data that only the source has, for a link or a topic. */
    static String describeLoss(MirrorLag status) {
        long records = status.lagRecords();
        long ms = status.lagMs();
        if (!status.lagKnown()) {
            return "an unknown number of records" + (records == 0 ? "" : ", at least " + records);
        }
        if (records > 0 || ms >= 1_000) {
            return "at least " + DisplayFormat.count(records, "record") + ", from the last "
                    + CompactDurations.formatLag(ms) + " of writes";
        }
        if (status instanceof LinkStatus link && !errors(link, "sync").isEmpty()) {
            return "any data that is not mirrored because of the errors above";
        }
        return "no records, as of the last fetch from the source";
    }

    /**
     * Describes what a failover would lose of one topic.
     *
     * @param link the topic's link, which has the error for a topic that is not mirrored at all
     */
    static String describeLoss(LinkStatus link, Topic topic) {
        Stream<String> ofTopic = link.errors().stream()
                .filter(failure -> topic.topic().equals(failure.topic()))
                .map(Failure::error);
        Stream<String> ofPartitions = topic.partitions().stream().map(Partition::error);
        return Stream.concat(ofTopic, ofPartitions)
                .filter(Objects::nonNull)
                .findFirst()
                .map(why -> "an unknown number of records: " + why)
                .orElseGet(() -> describeLoss(topic));
    }

    /** Returns the distinct error messages. */
    static List<String> errors(LinkStatus link) {
        Stream<String> ofTopics = link.errors().stream().map(Failure::error);
        Stream<String> ofPartitions = link.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(Partition::error);
        return Stream.concat(ofTopics, ofPartitions)
                .filter(Objects::nonNull)
                .distinct()
                .limit(20)
                .toList();
    }
}

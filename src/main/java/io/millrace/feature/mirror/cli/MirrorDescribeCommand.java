package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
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

    MirrorDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        JsonObject link = linkClient.describe(linkClient.name(name));
        settings(link).forEach(console::printlnAndFlush);
        Table table = partitions
                ? new Table("topic", "partition", "end offset", "source end offset", "lag", "time lag")
                : new Table("topic", "state", "lag", "time lag");
        for (JsonObject topic : LinkClient.objects(link.getJsonArray("topics"))) {
            if (partitions) {
                LinkClient.objects(topic.getJsonArray("partitions"))
                        .forEach(partition -> table.row(
                                topic.getString("topic"),
                                partition.getInteger("partition"),
                                partition.getLong("end"),
                                partition.getValue("source_end") == null ? "?" : partition.getLong("source_end"),
                                formatRecordLag(partition),
                                formatTimeLag(partition)));
            } else {
                boolean follows = topic.getString("state").equals("follows");
                table.row(
                        topic.getString("topic"),
                        follows ? "mirroring" : "promoted",
                        follows ? formatRecordLag(topic) : "-",
                        follows ? formatTimeLag(topic) : "-");
            }
        }
        table.print(console);
        errors(link).forEach(console::printlnAndFlush);
        missingBrokersWarning(link).ifPresent(console::printlnAndFlush);
        if (link.getLong("following") > 0) {
            console.printlnAndFlush("A failover now would lose " + describeLoss(link)
                    + (offsetsStalled(link)
                            ? ". Groups whose committed offsets are not mirrored would lose their progress."
                            : ". Groups would also lose their most recent offset commits."));
        }
        return ExitCode.OK;
    }

    static List<String> settings(JsonObject link) {
        List<String> lines = new ArrayList<>();
        lines.add("Link " + link.getString("name") + " mirrors from " + link.getString("source") + ".");
        for (String kind : List.of("topics", "groups")) {
            List<String> wanted = texts(link, kind + "_wanted");
            List<String> unwanted = texts(link, kind + "_unwanted");
            if (!wanted.equals(List.of("*")) || !unwanted.isEmpty()) {
                lines.add("It mirrors the " + kind + " " + String.join(", ", wanted)
                        + (unwanted.isEmpty() ? "" : ", except " + String.join(", ", unwanted)) + ".");
            }
        }
        if (link.getBoolean("rules", false)) {
            lines.add("It mirrors ACLs.");
        }
        long throttle = link.getLong("max_bytes_per_second", 0L);
        if (throttle > 0) {
            lines.add("It is throttled to " + DisplayFormat.bytes((double) throttle) + "/s.");
        }
        if (link.getBoolean("paused", false)) {
            lines.add("It is paused.");
        }
        return lines;
    }

    private static List<String> texts(JsonObject link, String field) {
        return link.getJsonArray(field).stream().map(String::valueOf).toList();
    }

    /** Formats the record lag of a link, topic or partition. */
    static String formatRecordLag(JsonObject status) {
        long records = status.getLong("records_behind");
        if (status.getBoolean("lag_known", true)) {
            return Long.toString(records);
        }
        return records == 0 ? "unknown" : "at least " + records;
    }

    /**
     * Formats the time lag of a link, topic or partition. Partitions without a report add nothing, so 0 proves nothing
     * while the lag is unknown.
     */
    static String formatTimeLag(JsonObject status) {
        long ms = status.getLong("ms_behind");
        return ms < 1_000 && !status.getBoolean("lag_known", true) ? "unknown" : CompactDurations.formatLag(ms);
    }

    /** Each broker reports only its own errors, so a status without some brokers may look healthier than it is. */
    static Optional<String> missingBrokersWarning(JsonObject status) {
        List<String> brokers = texts(status, "unanswered");
        return brokers.isEmpty()
                ? Optional.empty()
                : Optional.of("No response from " + (brokers.size() == 1 ? "broker " : "brokers ")
                        + String.join(", ", brokers) + ". Lag and errors may be incomplete.");
    }

    static boolean offsetsStalled(JsonObject link) {
        return !errors(link, "offsets").isEmpty();
    }

    /** The errors of one kind. */
    static List<String> errors(JsonObject link, String kind) {
        return LinkClient.objects(link.getJsonArray("troubles")).stream()
                .filter(trouble -> kind.equals(trouble.getString("kind")))
                .map(trouble -> trouble.getString("trouble"))
                .distinct()
                .toList();
    }

    /** Describes the data that only the source has, for a link or a topic. */
    static String describeLoss(JsonObject status) {
        long records = status.getLong("records_behind");
        long ms = status.getLong("ms_behind");
        if (!status.getBoolean("lag_known", true)) {
            return "an unknown number of records" + (records == 0 ? "" : ", at least " + records);
        }
        if (records > 0 || ms >= 1_000) {
            return "at least " + DisplayFormat.count(records, "record") + ", from the last "
                    + CompactDurations.formatLag(ms) + " of writes";
        }
        boolean troubled =
                status.containsKey("troubles") && !errors(status, "sync").isEmpty();
        if (troubled) {
            return "any data that is not mirrored because of the errors above";
        }
        return "no records, as of the last fetch from the source";
    }

    /**
     * Describes what a failover would lose of one topic.
     *
     * @param link the topic's link, which has the error for a topic that is not mirrored at all
     */
    static String describeLoss(JsonObject link, JsonObject topic) {
        Stream<String> ofTopic = LinkClient.objects(link.getJsonArray("troubles")).stream()
                .filter(trouble -> topic.getString("topic").equals(trouble.getString("topic")))
                .map(trouble -> trouble.getString("trouble"));
        Stream<String> ofPartitions = LinkClient.objects(topic.getJsonArray("partitions")).stream()
                .map(partition -> partition.getString("trouble"));
        return Stream.concat(ofTopic, ofPartitions)
                .filter(Objects::nonNull)
                .findFirst()
                .map(why -> "an unknown number of records: " + why)
                .orElseGet(() -> describeLoss(topic));
    }

    /** Returns the distinct error messages. */
    static List<String> errors(JsonObject link) {
        Stream<String> ofTopics =
                LinkClient.objects(link.getJsonArray("troubles")).stream().map(trouble -> trouble.getString("trouble"));
        Stream<String> ofPartitions = LinkClient.objects(link.getJsonArray("topics")).stream()
                .flatMap(topic -> LinkClient.objects(topic.getJsonArray("partitions")).stream())
                .map(partition -> partition.getString("trouble"));
        return Stream.concat(ofTopics, ofPartitions)
                .filter(Objects::nonNull)
                .distinct()
                .limit(20)
                .toList();
    }
}

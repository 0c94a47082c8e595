package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.cli.terminal.Wording;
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

/** Shows how far the copies of a link are, and what keeps them. */
@Command(
        name = "describe",
        description =
                "Show how far the copies of topics are behind, what a failover would lose now, and what is wrong.")
final class MirrorDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(
            arity = "0..1",
            paramLabel = "link",
            description = "Name of the link; may be left out where there is one.")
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
        Links links = new Links(options.node());
        JsonObject link = links.one(links.name(name));
        settings(link).forEach(console::say);
        Table table = partitions
                ? new Table("topic", "partition", "end here", "end there", "records behind", "time behind")
                : new Table("topic", "state", "records behind", "time behind");
        for (JsonObject topic : Links.objects(link.getJsonArray("topics"))) {
            if (partitions) {
                Links.objects(topic.getJsonArray("partitions"))
                        .forEach(partition -> table.row(
                                topic.getString("topic"),
                                partition.getInteger("partition"),
                                partition.getLong("end"),
                                partition.getValue("source_end") == null ? "?" : partition.getLong("source_end"),
                                recordsBehind(partition),
                                Spans.behind(partition.getLong("ms_behind"))));
            } else {
                boolean follows = topic.getString("state").equals("follows");
                table.row(
                        topic.getString("topic"),
                        follows ? "copied" : "promoted",
                        follows ? recordsBehind(topic) : "-",
                        follows ? Spans.behind(topic.getLong("ms_behind")) : "-");
            }
        }
        table.print(console);
        troubles(link).forEach(console::say);
        if (link.getLong("following") > 0) {
            console.say("A failover now would lose " + loss(link)
                    + (offsetsStalled(link)
                            ? ". Groups whose committed offsets are not mirrored would lose their progress"
                            : "")
                    + ".");
        }
        return ExitCode.OK;
    }

    static List<String> settings(JsonObject link) {
        List<String> lines = new ArrayList<>();
        lines.add(link.getString("name") + " copies from " + link.getString("source") + ".");
        for (String kind : List.of("topics", "groups")) {
            List<String> wanted = patterns(link, kind + "_wanted");
            List<String> unwanted = patterns(link, kind + "_unwanted");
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
            lines.add("It is throttled to " + Wording.bytes((double) throttle) + "/s.");
        }
        if (link.getBoolean("paused", false)) {
            lines.add("It is paused.");
        }
        return lines;
    }

    private static List<String> patterns(JsonObject link, String field) {
        return link.getJsonArray(field).stream().map(String::valueOf).toList();
    }

    /** Of a link, a topic or a partition. */
    static String recordsBehind(JsonObject status) {
        long records = status.getLong("records_behind");
        if (status.getBoolean("lag_known", true)) {
            return Long.toString(records);
        }
        return records == 0 ? "unknown" : "at least " + records;
    }

    static boolean offsetsStalled(JsonObject link) {
        return !troubles(link, "offsets").isEmpty();
    }

    /** The errors of one kind. */
    static List<String> troubles(JsonObject link, String kind) {
        return Links.objects(link.getJsonArray("troubles")).stream()
                .filter(trouble -> kind.equals(trouble.getString("kind")))
                .map(trouble -> trouble.getString("trouble"))
                .distinct()
                .toList();
    }

    /** In words what the other cluster has and this one has not, for a link or a topic. */
    static String loss(JsonObject status) {
        long records = status.getLong("records_behind");
        long ms = status.getLong("ms_behind");
        if (!status.getBoolean("lag_known", true)) {
            return "an unknown number of records" + (records == 0 ? "" : ", at least " + records);
        }
        if (records > 0 || ms >= 1_000) {
            return Wording.count(records, "record") + " that are known of, and what was written in the last "
                    + Spans.behind(ms);
        }
        boolean troubled =
                status.containsKey("troubles") && !troubles(status, "sync").isEmpty();
        if (troubled) {
            return "what the errors above keep from being mirrored";
        }
        return status.containsKey("troubles") && offsetsStalled(status) ? "no records" : "nothing";
    }

    /**
     * What a failover would lose of one topic.
     *
     * @param link that it comes by, which knows why a topic does not come at all
     */
    static String loss(JsonObject link, JsonObject topic) {
        Stream<String> ofTopic = Links.objects(link.getJsonArray("troubles")).stream()
                .filter(trouble -> topic.getString("topic").equals(trouble.getString("topic")))
                .map(trouble -> trouble.getString("trouble"));
        Stream<String> ofPartitions = Links.objects(topic.getJsonArray("partitions")).stream()
                .map(partition -> partition.getString("trouble"));
        return Stream.concat(ofTopic, ofPartitions)
                .filter(Objects::nonNull)
                .findFirst()
                .map(why -> "all that has not come, and nobody here knows how much that is: " + why)
                .orElseGet(() -> loss(topic));
    }

    /** What is wrong, each sentence once. */
    static List<String> troubles(JsonObject link) {
        Stream<String> ofTopics =
                Links.objects(link.getJsonArray("troubles")).stream().map(trouble -> trouble.getString("trouble"));
        Stream<String> ofPartitions = Links.objects(link.getJsonArray("topics")).stream()
                .flatMap(topic -> Links.objects(topic.getJsonArray("partitions")).stream())
                .map(partition -> partition.getString("trouble"));
        return Stream.concat(ofTopics, ofPartitions)
                .filter(Objects::nonNull)
                .distinct()
                .limit(20)
                .toList();
    }
}

package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Sends records to the DLQ on behalf of a group that commits offsets. Shows the plan, and executes it only on request.
 */
@Command(
        name = "dead-letter",
        description = {
            "Send records that a consumer group cannot process to its DLQ, and move its committed offset"
                    + " past them.",
            "Shows the plan, and changes nothing unless you add --execute."
        })
public final class GroupDeadLetterCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(index = "0", paramLabel = "group", description = "Group ID.")
    private String groupId = "";

    @Parameters(
            index = "1",
            paramLabel = "topic:partition",
            description = "Partition that contains the records, such as orders:0.")
    private String place = "";

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "offset", description = "Offsets of the records.")
    private List<Long> offsets = List.of();

    @Option(names = "--error", paramLabel = "text", description = "Error message to store with the DLQ records.")
    private String error = "";

    @Option(
            names = "--no-advance",
            description = "Do not change the committed offset. By default, the next owner of the partition starts after"
                    + " these records.")
    private boolean stay;

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Option(names = "--execute", description = "Apply the plan. Without this option, the command is a dry run.")
    private boolean execute;

    public GroupDeadLetterCommand(Console console) {
        this.console = console;
    }

    /** The former name of {@code --no-advance}. */
    @Option(names = "--stay", hidden = true)
    void stay(boolean given) {
        stay = given;
    }

    @Override
    public Integer call() throws InterruptedException {
        int colon = place.lastIndexOf(':');
        if (colon < 1 || !place.substring(colon + 1).matches("\\d{1,9}")) {
            throw CommandFailure.usage(
                    "Invalid partition '" + place + "'. Expected topic:partition, such as orders:0.");
        }
        JsonObject wish = new JsonObject()
                .put("topic", place.substring(0, colon))
                .put("partition", Integer.parseInt(place.substring(colon + 1)))
                .put("offsets", new JsonArray(offsets))
                .put("error", error)
                .put("advance", !stay);
        String path = "/admin/groups/" + BrokerHttpClient.urlEncode(groupId) + "/dead-letters"
                + (execute ? "" : "?dry_run=true");
        JsonObject done = http.httpClient().post(path, wish);
        JsonObject position = done.getJsonObject("position");
        console.println(DisplayFormat.count(done.getLong("letters"), "record") + " to "
                + done.getString("dead_letter_topic")
                + "; committed offset of " + groupId + " for " + place + ": " + shown(position, "before") + " -> "
                + shown(position, "after"));
        if (!done.getJsonArray("missing").isEmpty()) {
            console.printErr("No records found at offsets "
                    + done.getJsonArray("missing").encode() + ".");
        }
        if (!execute) {
            console.printlnAndFlush("Nothing was changed. Add --execute to apply this plan.");
        }
        return ExitCode.OK;
    }

    private static String shown(JsonObject position, String name) {
        Object offset = position.getValue(name);
        return offset == null ? "-" : String.valueOf(offset);
    }
}

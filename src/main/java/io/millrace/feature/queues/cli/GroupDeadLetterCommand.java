package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExecuteOption;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.model.GroupDlqRequest;
import io.millrace.feature.queues.http.model.GroupDlqResult;
import io.millrace.http.json.ApiJson;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Sends records to the DLQ on behalf of a group. Shows the plan, and executes it only on request.
 */
@Command(
        name = "dead-letter",
        description = {
            "Send records that a group cannot process to its DLQ, and move the group past them.",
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
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private ExecuteOption execute = new ExecuteOption();

    public GroupDeadLetterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        int colon = place.lastIndexOf(':');
        if (colon < 1 || !place.substring(colon + 1).matches("\\d{1,9}")) {
            throw CommandFailure.usage(
                    "Invalid partition '" + place + "'. Expected topic:partition, such as orders:0.");
        }
        GroupDlqRequest request = new GroupDlqRequest(
                place.substring(0, colon), Integer.parseInt(place.substring(colon + 1)), offsets, error, null, !stay);
        String path = "/admin/groups/" + BrokerHttpClient.urlEncode(groupId) + "/dead-letters"
                + (execute.enabled() ? "" : "?dry_run=true");
        GroupDlqResult result = http.httpClient().post(path, request, GroupDlqResult.class);
        json.print(console, result, this::print);
        if (!result.missing().isEmpty()) {
            console.printErr("No records found at offsets " + ApiJson.text(result.missing()) + ".");
        }
        if (!execute.enabled()) {
            json.messages(console).printlnAndFlush(execute.hint());
        }
        return execute.enabled() && !result.missing().isEmpty() ? ExitCode.FAILED : ExitCode.OK;
    }

    private void print(GroupDlqResult result) {
        GroupDlqResult.Committed committed = result.committed();
        boolean shareGroup = !stay && committed.after() == null;
        console.println(DisplayFormat.count(result.records(), "record") + " to " + result.deadLetterTopic()
                + (shareGroup
                        ? "; no further delivery to " + groupId
                        : "; committed offset of " + groupId + " for " + place + ": "
                                + Objects.toString(committed.before(), "-") + " -> "
                                + Objects.toString(committed.after(), "-")));
    }
}

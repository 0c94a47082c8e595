package io.millrace.cli.group;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.http.group.GroupRebalances;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows a group's recent rebalances and their causes, which the Kafka protocol does not expose. */
@Command(
        name = "history",
        description = "Show the time, cause and duration of a group's recent rebalances. Uses the HTTP API.")
final class GroupHistoryCommand implements Callable<Integer> {
    private static final int GROUP_NOT_FOUND = 40404;

    private final Console console;

    @Parameters(paramLabel = "group", description = "Group ID.")
    private String groupId = "";

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    GroupHistoryCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        BrokerHttpClient node = http.httpClient();
        BrokerHttpClient.Response response =
                node.send("GET", "/admin/groups/" + BrokerHttpClient.urlEncode(groupId) + "/history", "");
        if (response.errorCode() == GROUP_NOT_FOUND) {
            throw CommandFailure.failed(
                    "Group " + groupId + " does not exist. Run 'millrace group list' to list groups.");
        }
        json.print(console, node.read(response, GroupRebalances.class), this::print);
        return ExitCode.OK;
    }

    private void print(GroupRebalances history) {
        console.println("Group " + groupId + ": " + DisplayFormat.count(history.count(), "rebalance")
                + " since the current coordinator loaded the group");
        Table table = new Table("started", "duration", "generation", "members", "expected", "reasons");
        for (GroupRebalances.Entry rebalance : history.rebalances()) {
            table.row(
                    Instant.ofEpochMilli(rebalance.beganMs()),
                    rebalance.tookMs() + " ms",
                    rebalance.generation(),
                    rebalance.members(),
                    rebalance.failureReason() == null ? "yes" : "no",
                    String.join("; ", rebalance.reasons()));
        }
        table.print(console);
    }
}

package io.millrace.cli.group;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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
    private NodeOptions http = new NodeOptions();

    GroupHistoryCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        BrokerHttpClient node = http.httpClient();
        BrokerHttpClient.Response answer =
                node.send("GET", "/admin/groups/" + BrokerHttpClient.urlEncode(groupId) + "/history", "");
        if (answer.errorCode() == GROUP_NOT_FOUND) {
            throw CommandFailure.failed(
                    "Group " + groupId + " does not exist. Run 'millrace group list' to list groups.");
        }
        JsonObject history = (JsonObject) node.requireSuccess(answer);
        console.println("Group " + groupId + ": " + DisplayFormat.count(history.getLong("count", 0L), "rebalance")
                + " since the current coordinator loaded the group");
        JsonArray rebalances = history.getJsonArray("rebalances", new JsonArray());
        Table table = new Table("started", "duration", "generation", "members", "expected", "reasons");
        for (int i = 0; i < rebalances.size(); i++) {
            JsonObject rebalance = rebalances.getJsonObject(i);
            table.row(
                    Instant.ofEpochMilli(rebalance.getLong("began_ms")),
                    rebalance.getLong("took_ms") + " ms",
                    rebalance.getInteger("generation"),
                    rebalance.getInteger("members"),
                    rebalance.getString("trouble") == null ? "yes" : "no",
                    String.join(
                            "; ",
                            rebalance.getJsonArray("reasons").stream()
                                    .map(Object::toString)
                                    .toList()));
        }
        table.print(console);
        return ExitCode.OK;
    }
}

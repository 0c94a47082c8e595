package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the topics that are materialized as tables. */
@Command(name = "list", description = "List tables with their size and lag.")
final class TableListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    TableListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Table table = new Table("table", "rows", "size", "files", "rejected", "lag");
        JsonObject response = options.httpClient().get("/admin/tables");
        List<JsonObject> found = response.getJsonArray("tables").stream()
                .map(JsonObject.class::cast)
                .toList();
        found.forEach(one -> table.row(
                one.getString("name"),
                one.getLong("rows"),
                DisplayFormat.bytes(one.getLong("bytes")),
                one.getLong("files"),
                one.getLong("rejected"),
                lagRecords(one)));
        table.print(console);
        found.stream()
                .filter(one -> !one.getString("trouble").isEmpty())
                .forEach(one -> console.printErr(one.getString("name") + " is stalled: " + one.getString("trouble")));
        if (!response.getJsonArray("unanswered").isEmpty()) {
            throw CommandFailure.failed("The list may be incomplete: no response from "
                    + DisplayFormat.names(response.getJsonArray("unanswered").stream()
                            .map(id -> "broker " + id)
                            .toList())
                    + ". See 'millrace cluster status'.");
        }
        return ExitCode.OK;
    }

    private static Object lagRecords(JsonObject table) {
        long records = table.getLong("lag_records");
        if (table.getBoolean("lag_known", true)) {
            return records;
        }
        return records == 0 ? "unknown" : "at least " + records;
    }
}

package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.iceberg.http.TableList;
import io.millrace.feature.iceberg.http.TableSummary;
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

    @Mixin
    private JsonOption json = new JsonOption();

    TableListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        TableList response = options.httpClient().get("/admin/tables", TableList.class);
        json.print(console, response, list -> print(list.tables()));
        CommandFailure.requireAllResponded(response.unresponsiveBrokers());
        return ExitCode.OK;
    }

    private void print(List<TableSummary> found) {
        Table table = new Table("table", "rows", "size", "files", "rejected", "lag");
        found.forEach(one -> table.row(
                one.name(),
                one.rows(),
                DisplayFormat.bytes((double) one.bytes()),
                one.files(),
                one.rejected(),
                lagRecords(one)));
        table.print(console);
        found.stream()
                .filter(one -> !one.error().isEmpty())
                .forEach(one -> console.printErr(one.name() + " is stalled: " + one.error()));
    }

    private static Object lagRecords(TableSummary table) {
        long records = table.lagRecords();
        if (table.lagKnown()) {
            return records;
        }
        return records == 0 ? "unknown" : "at least " + records;
    }
}

package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.iceberg.http.TableDetails;
import io.millrace.feature.iceberg.http.TableSummary;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows a table's structure, its lag behind the topic, and the rejected records. */
@Command(name = "describe", description = "Show a table's columns, its lag, and the reasons for rejected records.")
final class TableDescribeCommand implements Callable<Integer> {
    private static final int MAX_REASONS = 5;

    private final Console console;

    @Parameters(paramLabel = "table", description = "Name of the topic.")
    private String name = "";

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    TableDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        json.print(console, options.httpClient().get(TableCommand.path(name), TableDetails.class), this::print);
        return ExitCode.OK;
    }

    private void print(TableDetails details) {
        TableSummary table = details.summary();
        console.printlnAndFlush(name + ": " + DisplayFormat.count(table.rows(), "row") + " in "
                + DisplayFormat.count(table.files(), "file") + " of "
                + DisplayFormat.bytes((double) table.bytes()) + formatLag(table));
        if (!table.error().isEmpty()) {
            console.printlnAndFlush("The table is stalled: " + table.error());
        }
        if (table.lostRecords() > 0) {
            console.printlnAndFlush("The table is missing " + DisplayFormat.count(table.lostRecords(), "record")
                    + " that the topic deleted before conversion.");
        }
        Table columns = new Table("column", "type", "source");
        details.columns()
                .forEach(column -> columns.row(column.name(), column.type(), String.join(", ", column.from())));
        if (details.columnsHidden()) {
            console.printlnAndFlush(
                    "The columns are hidden because you do not have DESCRIBE permission on the subject of their"
                            + " schema.");
        } else {
            columns.print(console);
        }
        if (!details.note().isEmpty()) {
            console.printlnAndFlush(details.note());
        }
        printRejected(details);
    }

    /** The lag of a stalled table may be unknown. */
    private static String formatLag(TableSummary table) {
        long records = table.lagRecords();
        boolean known = table.lagKnown();
        return records == 0 && !known
                ? "."
                : (known ? "; " : "; at least ") + DisplayFormat.count(records, "record") + " behind the topic.";
    }

    private void printRejected(TableDetails details) {
        TableSummary table = details.summary();
        if (table.rejected() == 0) {
            return;
        }
        boolean isLatest = table.mode().equals("latest"); // Newer records may exist for the same keys.
        console.printlnAndFlush(DisplayFormat.count(table.rejected(), "record")
                + " could not be converted. See the table rejected."
                + name + ". Run 'millrace table " + (isLatest ? "drop " : "retry ") + name + "' "
                + (isLatest ? "to rebuild the table." : "to convert them again."));
        if (details.reasonsHidden()) {
            console.printlnAndFlush(
                    "The reasons are hidden because they quote records and schemas. You need READ permission on"
                            + " the topic and DESCRIBE permission on its subjects.");
        }
        details.reasons().stream()
                .limit(MAX_REASONS)
                .forEach(reason -> console.printlnAndFlush("  " + reason.records() + ": " + reason.reason()));
    }
}

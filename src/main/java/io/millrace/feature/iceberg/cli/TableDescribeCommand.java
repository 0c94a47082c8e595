package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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

    TableDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject table = options.httpClient().get(TableCommand.path(name));
        console.printlnAndFlush(name + ": " + DisplayFormat.count(table.getLong("rows"), "row") + " in "
                + DisplayFormat.count(table.getLong("files"), "file") + " of "
                + DisplayFormat.bytes(table.getLong("bytes")) + formatLag(table));
        if (!table.getString("trouble").isEmpty()) {
            console.printlnAndFlush("The table is stalled: " + table.getString("trouble"));
        }
        if (table.getLong("lost_records") > 0) {
            console.printlnAndFlush(
                    "The table is missing " + DisplayFormat.count(table.getLong("lost_records"), "record")
                            + " that the topic deleted before conversion.");
        }
        Table columns = new Table("column", "type", "source");
        objects(table.getJsonArray("columns"))
                .forEach(column -> columns.row(
                        column.getString("name"),
                        column.getString("type"),
                        column.getJsonArray("from").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", "))));
        if (table.getBoolean("columns_hidden", false)) {
            console.printlnAndFlush(
                    "The columns are hidden because you do not have DESCRIBE permission on the subject of their"
                            + " schema.");
        } else {
            columns.print(console);
        }
        if (!table.getString("note", "").isEmpty()) {
            console.printlnAndFlush(table.getString("note"));
        }
        printRejected(table);
        return ExitCode.OK;
    }

    /** The lag of a stalled table may be unknown. */
    private static String formatLag(JsonObject table) {
        long records = table.getLong("lag_records");
        boolean known = table.getBoolean("lag_known", table.getString("trouble").isEmpty());
        return records == 0 && !known
                ? "."
                : (known ? "; " : "; at least ") + DisplayFormat.count(records, "record") + " behind the topic.";
    }

    private void printRejected(JsonObject table) {
        if (table.getLong("rejected") == 0) {
            return;
        }
        boolean isLatest = table.getString("mode").equals("latest"); // Newer records may exist for the same keys.
        console.printlnAndFlush(DisplayFormat.count(table.getLong("rejected"), "record")
                + " could not be converted. See the table rejected."
                + name + ". Run 'millrace table " + (isLatest ? "drop " : "retry ") + name + "' "
                + (isLatest ? "to rebuild the table." : "to convert them again."));
        if (table.getBoolean("reasons_hidden", false)) {
            console.printlnAndFlush(
                    "The reasons are hidden because they quote records and schemas. You need READ permission on"
                            + " the topic and DESCRIBE permission on its subjects.");
        }
        table.getJsonArray("reasons").stream()
                .limit(MAX_REASONS)
                .map(JsonObject.class::cast)
                .forEach(reason ->
                        console.printlnAndFlush("  " + reason.getLong("records") + ": " + reason.getString("reason")));
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}

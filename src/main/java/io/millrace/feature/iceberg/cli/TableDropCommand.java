package io.millrace.feature.iceberg.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.iceberg.http.DroppedTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Drops a table, after showing the plan and asking for confirmation. The topic is kept. */
@Command(name = "drop", description = "Drop a table and its rows. The topic is not affected. Prompts for confirmation.")
final class TableDropCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "table", description = "Name of the topic.")
    private String name = "";

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TableDropCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        BrokerHttpClient node = options.httpClient();
        DroppedTable plan = node.delete(TableCommand.path(name) + "?dry_run=true", DroppedTable.class);
        List<String> lines = new ArrayList<>(List.of("Table " + name + " with "
                + DisplayFormat.count(plan.summary().rows(), "row") + " will be permanently deleted."));
        if (plan.recreated()) {
            lines.add("The topic still has table.enable=true, so a new table will be built from its current records.");
        }
        change.confirm(console, lines);
        node.delete(BrokerHttpClient.planned(TableCommand.path(name), plan.planId()), DroppedTable.class);
        console.printlnAndFlush("Dropped table " + name + ".");
        return ExitCode.OK;
    }
}

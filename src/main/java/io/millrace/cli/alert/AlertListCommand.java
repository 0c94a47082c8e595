package io.millrace.cli.alert;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.http.alert.AlertList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the alerts that the console shows. */
@Command(name = "list", description = "List the active and pending alerts, the notices, and the mutes in force.")
final class AlertListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    AlertListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        AlertList found = node.httpClient().get("/admin/alerts", AlertList.class);
        json.print(console, found, this::print);
        CommandFailure.requireAllResponded(found.unresponsiveBrokers());
        return ExitCode.OK;
    }

    private void print(AlertList found) {
        printAlerts(found);
        if (!found.mutes().isEmpty()) {
            console.println("");
            Table mutes = new Table("muted alert", "subject", "muted");
            found.mutes().forEach(mute -> mutes.row(mute.name(), mute.subject(), mute.duration()));
            mutes.print(console);
        }
    }

    private void printAlerts(AlertList found) {
        if (found.alerts().isEmpty()
                && found.pending().isEmpty()
                && found.notices().isEmpty()) {
            console.printErr(
                    "There are no alerts for the cluster, or for the topics and groups that you may describe.");
            return;
        }
        Table table = new Table("alert", "severity", "state", "for", "message");
        addRows(table, found.alerts(), "active", found.timeMs());
        addRows(table, found.pending(), "pending", found.timeMs());
        addRows(table, found.notices(), "active", found.timeMs());
        table.print(console);
    }

    private static void addRows(Table table, List<AlertList.Alert> alerts, String state, long nowMs) {
        alerts.forEach(alert -> table.row(
                alert.name(),
                alert.severity(),
                alert.mute() != null && alert.mute().muted() ? "muted" : state,
                Amounts.duration(Math.max(0, nowMs - alert.sinceMs())),
                (alert.stale() == null ? "" : "Last known state: ") + alert.message()));
    }
}

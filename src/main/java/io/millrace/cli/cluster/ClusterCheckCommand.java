package io.millrace.cli.cluster;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.text.OneLine;
import io.millrace.http.checklist.Checklist;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the production checklist of a running cluster. */
@Command(
        name = "check",
        description = {
            "Check whether a running cluster is ready for production.",
            "Checks replicas, security, disks, open files, clocks, configs, backups, upgrades, alerts and their receivers. Prints the reason"
                    + " and the fix for each finding, and exits with 1 if there is any."
        })
final class ClusterCheckCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    ClusterCheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        BrokerHttpClient client = node.httpClient();
        BrokerHttpClient.Response response = client.send("GET", "/admin/checklist", "");
        Checklist checklist = client.read(response, Checklist.class);
        json.print(console, checklist, this::print);
        return checklist.findingCount() == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private void print(Checklist checklist) {
        for (Checklist.Check check : checklist.checks()) {
            console.println(String.format(
                    Locale.ROOT,
                    "%-4s  %-10s  %s%s",
                    status(check),
                    check.name(),
                    check.summary(),
                    check.muted().isEmpty() ? "" : " Muted: " + String.join(", ", check.muted()) + "."));
            for (Checklist.Finding finding : check.findings()) {
                console.println("      " + finding.name() + ": " + finding.reason());
                console.println("        Fix: " + finding.fix());
            }
        }
        checklist
                .mutes()
                .forEach(mute -> console.println("Muted " + mute.duration() + ": " + mute.name()
                        + (mute.subject().isEmpty() ? "" : " for " + OneLine.of(mute.subject())) + "."));
        int count = checklist.findingCount();
        console.println(count == 0 ? "No findings." : DisplayFormat.count(count, "finding") + ".");
    }

    private static String status(Checklist.Check check) {
        if (!check.findings().isEmpty()) {
            return "FAIL";
        }
        return check.complete() ? "ok" : "?";
    }
}

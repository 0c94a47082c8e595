package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the failed jobs of a queue. */
@Command(
        name = "failed",
        description = "Print the jobs that were rejected or used up their attempts, with their last error.")
final class QueueFailedCommand implements Callable<Integer> {
    private static final int MAX_SHOWN_CHARS = 500;

    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private QueueSelection queue = new QueueSelection();

    @Option(
            names = "--limit",
            paramLabel = "n",
            defaultValue = "100",
            description = "Maximum number of jobs to print. Default: ${DEFAULT-VALUE}.")
    private int limit;

    private int printed;

    QueueFailedCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 1) {
            throw CommandFailure.usage("--limit must be at least 1.");
        }
        BrokerHttpClient broker = http.httpClient();
        JsonArray jobs = new JsonArray();
        QueueSelection.Omissions omitted = QueueSelection.forEachFailed(
                broker, queue.path(broker), "0:0", limit, json.enabled() ? jobs::add : this::print);
        boolean complete = !omitted.truncated() && omitted.warnings().isEmpty();
        if (json.enabled()) {
            console.printJson(JsonObject.of("jobs", jobs, "complete", complete));
        } else if (omitted.truncated()) {
            console.println("There may be more failed jobs. Increase --limit to see them.");
        } else if (complete && printed == 0) {
            console.println("Queue " + queue.name() + " has no failed jobs.");
        }
        omitted.warnings().forEach(console::printErr);
        return ExitCode.OK;
    }

    private void print(JsonObject job) {
        printed++;
        console.println(HeldJob.idOf(job) + "  " + job.getString("reason") + " after "
                + DisplayFormat.count(job.getLong("delivery_count"), "attempt") + ", at "
                + Instant.ofEpochMilli(job.getLong("failed_at")).truncatedTo(ChronoUnit.SECONDS));
        String value = job.containsKey("value_base64")
                ? "base64:" + job.getString("value_base64")
                : String.valueOf(job.getValue("value"));
        console.println(
                "    job:   " + (value.length() > MAX_SHOWN_CHARS ? value.substring(0, MAX_SHOWN_CHARS) + "…" : value));
        job.getString("error").lines().forEach(line -> console.println("    error: " + line));
    }
}

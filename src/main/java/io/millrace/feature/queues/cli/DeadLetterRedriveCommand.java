package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Redrives DLQ records. Shows the plan, and executes it only on request. */
@Command(
        name = "redrive",
        description = {
            "Redrive DLQ records. For a share group, the original record is redelivered in place."
                    + " Otherwise, a copy is appended to the source topic.",
            "Shows the plan, and changes nothing unless you add --execute."
        })
final class DeadLetterRedriveCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private HttpOption http = new HttpOption();

    @Mixin
    private DeadLetterOptions selection = new DeadLetterOptions();

    @Option(
            names = "--to",
            paramLabel = "destination",
            description = "Destination: group (redeliver in place), source (copy to the source topic) or topic:NAME."
                    + " Default: depends on the group type.")
    private Optional<String> to = Optional.empty();

    @Option(names = "--rate", paramLabel = "n", description = "Maximum records per second. Default: 100.")
    private Optional<Integer> rate = Optional.empty();

    @Option(
            names = {"--force", "--again"},
            description = "Include records that have already been redriven three times.")
    private boolean again;

    @Option(names = "--execute", description = "Apply the plan. Without this option, the command is a dry run.")
    private boolean execute;

    DeadLetterRedriveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject wish = selection.toJson();
        to.ifPresent(where -> {
            boolean isTopic = where.startsWith("topic:");
            wish.put("to", isTopic ? "topic" : where);
            if (isTopic) {
                wish.put("topic", where.substring("topic:".length()));
            }
        });
        rate.ifPresent(letters -> wish.put("rate", letters));
        if (again) {
            wish.put("again", true);
        }
        String path = HttpOption.path(selection.topic(), "/redrive");
        JsonObject plan = http.node().post(path + "?dry_run=true", wish);
        if (plan.getLong("letters") == 0) {
            console.printlnAndFlush(selection.noneOpen());
            return ExitCode.OK;
        }
        show(plan);
        if (!execute) {
            console.printlnAndFlush("Nothing was changed. Add --execute to apply this plan.");
            return ExitCode.OK;
        }
        JsonObject done = http.node().post(path, wish);
        if (done.containsKey("state")) {
            console.printlnAndFlush(
                    "Started the redrive. To cancel it, run 'millrace dead-letter cancel " + selection.topic() + "'.");
        } else {
            console.printlnAndFlush("Redrove " + DisplayFormat.count(done.getLong("redriven"), "record") + ".");
            done.getJsonArray("failures").forEach(failure -> console.printErr(String.valueOf(failure)));
        }
        return ExitCode.OK;
    }

    private void show(JsonObject plan) {
        Table table = new Table("records", "destination", "consumed by");
        plan.getJsonArray("in_place").stream()
                .map(JsonObject.class::cast)
                .forEach(one -> table.row(
                        one.getLong("letters"), "group " + one.getString("group") + ", in place", "this group only"));
        plan.getJsonArray("copies").stream()
                .map(JsonObject.class::cast)
                .forEach(one -> table.row(
                        one.getLong("letters"),
                        "topic " + one.getString("topic") + ", as copies",
                        one.getJsonArray("read_by").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(","))));
        table.print(console);
    }
}

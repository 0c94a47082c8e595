package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExecuteOption;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.queues.http.model.RedrivePlan;
import io.millrace.feature.queues.http.model.RedriveRequest;
import io.millrace.feature.queues.http.model.RedriveResult;
import io.millrace.feature.queues.http.model.RedriveStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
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
    private JsonOption json = new JsonOption();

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

    @Option(names = "--force", description = "Include records that have already been redriven three times.")
    private boolean again;

    @Mixin
    private ExecuteOption execute = new ExecuteOption();

    DeadLetterRedriveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<String> target =
                to.filter(name -> name.startsWith("topic:")).map(name -> name.substring("topic:".length()));
        RedriveRequest request = new RedriveRequest(
                selection.toRequest(again, 0),
                target.isPresent() ? "topic" : to.orElse(null),
                target.orElse(null),
                rate.orElse(null),
                false);
        String path = HttpOption.path(selection.topic(), "/redrive");
        RedrivePlan plan = http.node().post(path + "?dry_run=true", request, RedrivePlan.class);
        List<String> failures = Objects.requireNonNullElse(plan.failures(), List.of());
        boolean none = plan.records() == 0 && plan.countedAll();
        if (!execute.enabled() || none) {
            failures.forEach(console::printErr);
        }
        if (none && !failures.isEmpty()) {
            json.print(console, plan, empty -> console.printlnAndFlush("None of these records can be redriven."));
            return execute.enabled() ? ExitCode.FAILED : ExitCode.OK;
        }
        if (none) {
            json.print(console, plan, empty -> console.printlnAndFlush(selection.noneOpen()));
            return ExitCode.OK;
        }
        if (!execute.enabled()) {
            json.print(console, plan, this::print);
            json.messages(console).printlnAndFlush(execute.hint(selection.boundsOf(plan.endOffsets())));
            return ExitCode.OK;
        }
        print(plan);
        String planned = BrokerHttpClient.planned(path, plan.planId());
        return selection.isExplicit()
                ? redriveNow(planned, request.limitedTo(plan))
                : startTask(planned, request.limitedTo(plan));
    }

    private int redriveNow(String path, RedriveRequest request) throws InterruptedException {
        RedriveResult result = http.node().post(path, request, RedriveResult.class);
        json.print(
                console,
                result,
                done -> console.printlnAndFlush("Redrove " + DisplayFormat.count(done.redriven(), "record") + "."));
        result.failures().forEach(console::printErr);
        return result.failures().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private int startTask(String path, RedriveRequest request) throws InterruptedException {
        json.print(
                console,
                http.node().post(path, request, RedriveStatus.class),
                started ->
                        console.printlnAndFlush("Started the redrive. To cancel it, run 'millrace dead-letter cancel "
                                + selection.topic() + "'."));
        return ExitCode.OK;
    }

    private void print(RedrivePlan plan) {
        Table table = new Table("records", "destination", "consumed by");
        plan.inPlace()
                .forEach(one -> table.row(one.records(), "group " + one.group() + ", in place", "this group only"));
        plan.copies().forEach(one -> table.row(one.records(), "topic " + one.topic() + ", as copies", readers(one)));
        table.print(json.messages(console));
    }

    private static String readers(RedrivePlan.Copies copies) {
        return "all groups" + (copies.readBy().isEmpty() ? "" : ": " + String.join(",", copies.readBy()));
    }
}

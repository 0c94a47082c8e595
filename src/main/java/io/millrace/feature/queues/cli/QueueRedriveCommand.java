package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Returns failed jobs to their queue. It redrives exactly the jobs of its plan, so one that fails again meanwhile stays failed. */
@Command(
        name = "redrive",
        description =
                "Return failed jobs to their queue, with all their attempts. Prompts for confirmation with --all, or if other groups would get a copy of a job.")
final class QueueRedriveCommand implements Callable<Integer> {
    /** Longer than the broker searches a DLQ for one request. */
    static final Duration SCAN_TIMEOUT = Duration.ofMinutes(1);

    private static final int MAX_PER_RUN = 1_000_000;
    private static final Pattern POSITION = Pattern.compile("[0-9]+:[0-9]+");

    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private QueueSelection queue = new QueueSelection();

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "id",
            description = "IDs of the jobs, as printed by 'queue failed'.")
    private List<String> ids = List.of();

    @Option(names = "--all", description = "Select all failed jobs.")
    private boolean all;

    private final List<String> failures = new ArrayList<>();

    /** @param redriven in a dry run, the jobs that would be */
    record Result(boolean dryRun, long redriven, List<String> failures) {}

    QueueRedriveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (ids.isEmpty() != all) {
            throw CommandFailure.usage("Specify either the IDs of failed jobs or --all.");
        }
        BrokerHttpClient broker = http.httpClient().withTimeout(SCAN_TIMEOUT);
        String path = queue.path(broker);
        List<String> chosen = all ? findAll(broker, path) : findChosen(broker, path);
        JobRedrive redrive = new JobRedrive(broker, path, failures);
        redrive.plan(chosen);
        List<String> plan = new ArrayList<>(List.of(
                "Redrive " + DisplayFormat.count(redrive.jobs(), "failed job") + " to queue " + queue.name() + "."));
        redrive.copyWarning().ifPresent(plan::add);
        if (change.dryRun()) {
            return report(new Result(true, redrive.jobs(), failures), String.join(" ", plan) + " Nothing was changed.");
        }
        if (redrive.jobs() > 0 && (all || redrive.affectsOtherGroups())) {
            change.confirm(console, plan);
        } else {
            redrive.copyWarning().ifPresent(console::printErr);
        }
        long redriven = redrive.execute();
        return report(new Result(false, redriven, failures), "Redrove " + DisplayFormat.count(redriven, "job") + ".");
    }

    private List<String> findAll(BrokerHttpClient broker, String path) throws InterruptedException {
        List<String> found = new ArrayList<>();
        QueueSelection.Omissions omitted =
                QueueSelection.forEachFailed(broker, path, "0:0", MAX_PER_RUN, job -> found.add(job.getString("id")));
        if (omitted.truncated()) {
            failures.add("One run covers " + DisplayFormat.count(MAX_PER_RUN, "job") + ". Repeat it for the rest.");
        }
        if (!omitted.warnings().isEmpty()) {
            failures.addAll(omitted.warnings());
            failures.add("More failed jobs may still reach the DLQ. Repeat the command to redrive them.");
        }
        return found;
    }

    /** Returns the DLQ positions of the chosen jobs. The HTTP API identifies a failed job by its position, so that is accepted too. */
    private List<String> findChosen(BrokerHttpClient broker, String path) throws InterruptedException {
        Set<String> chosen = Set.copyOf(ids);
        Set<String> unknown = new LinkedHashSet<>(ids);
        Set<String> found = new LinkedHashSet<>();
        Consumer<JsonObject> select =
                job -> Stream.of(HeldJob.idOf(job), HeldJob.idOf(job) + HeldJob.topicSuffix(job), job.getString("id"))
                        .filter(chosen::contains)
                        .forEach(id -> {
                            unknown.remove(id);
                            found.add(job.getString("id"));
                        });
        if (ids.stream().allMatch(POSITION.asMatchPredicate())) {
            for (String id : ids) {
                QueueSelection.forEachFailed(broker, path, id, 1, select);
            }
        } else {
            QueueSelection.forEachFailed(broker, path, "0:0", Integer.MAX_VALUE, select);
        }
        unknown.forEach(id -> failures.add(
                id + " is not a failed job of queue " + queue.name() + ". It may have been redriven or discarded."));
        return List.copyOf(found);
    }

    private int report(Result result, String text) {
        json.print(console, result, done -> console.printlnAndFlush(text));
        failures.forEach(console::printErr);
        return failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}

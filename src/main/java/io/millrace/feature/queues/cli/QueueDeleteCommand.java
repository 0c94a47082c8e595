package io.millrace.feature.queues.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.queues.http.admin.QueuePlan;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a queue, after showing the plan and asking for confirmation. */
@Command(
        name = "delete",
        description = {
            "Delete a queue with its jobs, failed jobs and settings. Prompts for confirmation.",
            "The topic is kept if it was not created for the queue, or if anything else reads it."
        })
final class QueueDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private QueueChange change = new QueueChange();

    @Parameters(paramLabel = "queue", description = "Name of the queue.")
    private String name = "";

    @Option(names = "--keep-topic", description = "Keep the topic and its records in any case.")
    private boolean keepTopic;

    private @Nullable String planId;

    QueueDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        change.run(console, json, this::send, done -> "Deleted queue " + name + ".");
        return ExitCode.OK;
    }

    /** A topic that the plan keeps stays, even if its other readers are gone by the time the user confirms. */
    private QueuePlan send(boolean dryRun) throws InterruptedException {
        QueuePlan plan = http.httpClient()
                .delete(
                        BrokerHttpClient.planned(
                                QueueCommand.path(name) + "?keep_topic=" + keepTopic + "&dry_run=" + dryRun, planId),
                        QueuePlan.class);
        keepTopic = !plan.deletedTopics().contains(name);
        planId = plan.planId();
        return plan;
    }
}

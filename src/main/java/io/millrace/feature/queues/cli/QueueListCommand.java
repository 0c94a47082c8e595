package io.millrace.feature.queues.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.http.admin.QueueList;
import io.millrace.feature.queues.http.admin.QueueSummary;
import io.millrace.feature.queues.http.queue.QueueCountsResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the queues with the number of their jobs. */
@Command(name = "list", description = "List the queues with the number of jobs in each state.")
final class QueueListCommand implements Callable<Integer> {
    private static final int PAGE_SIZE = 500;

    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private NodeOptions http = new NodeOptions();

    QueueListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<QueueSummary> queues = new ArrayList<>();
        Set<Integer> unresponsive = new TreeSet<>();
        QueueList page;
        int number = 1;
        do {
            page = http.httpClient().get("/admin/queues?page_size=" + PAGE_SIZE + "&page=" + number++, QueueList.class);
            queues.addAll(page.queues());
            unresponsive.addAll(page.unresponsiveBrokers());
        } while (page.queues().size() == PAGE_SIZE);
        json.printList(console, "queues", queues, all -> {
            if (!all.isEmpty()) {
                print(console, all);
            } else if (unresponsive.isEmpty()) {
                console.println("No queues. Create one with 'millrace queue create'.");
            }
        });
        CommandFailure.requireAllResponded(List.copyOf(unresponsive));
        return ExitCode.OK;
    }

    static void print(Console console, List<QueueSummary> queues) {
        Table table = new Table("queue", "topic", "waiting", "locked", "delayed", "done", "failed", "oldest job");
        for (QueueSummary queue : queues) {
            QueueCountsResource.JobCounts jobs = queue.jobs();
            if (jobs == null) {
                table.row(queue.name(), queue.topic(), "?", "?", "?", "?", "?", "?");
            } else {
                Long ageMs = queue.oldestJobAgeMs();
                String age = ageMs == null ? "?" : ageMs == 0 ? "-" : Amounts.duration(ageMs);
                table.row(
                        queue.name(),
                        queue.topic(),
                        jobs.waiting(),
                        jobs.locked(),
                        jobs.delayed(),
                        jobs.done(),
                        jobs.failed(),
                        age);
            }
        }
        table.print(console);
        console.flush();
        queues.forEach(queue -> queue.problems().forEach(problem -> console.printErr(queue.name() + ": " + problem)));
    }
}

package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.feature.queues.http.model.DlqTopic;
import io.millrace.feature.queues.http.model.DlqTopicList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists DLQ topics. */
@Command(name = "list", description = "List DLQ topics and their unresolved record counts.")
final class DeadLetterListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JsonOption json = new JsonOption();

    @Mixin
    private HttpOption http = new HttpOption();

    DeadLetterListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        DlqTopicList list = http.node().get("/admin/dead-letters", DlqTopicList.class);
        json.print(console, list, this::print);
        List<String> unavailable = list.topics().stream()
                .filter(topic -> topic.open() == null)
                .map(DlqTopic::topic)
                .toList();
        if (!unavailable.isEmpty()) {
            console.printErr("Could not count the records of " + String.join(", ", unavailable)
                    + ", because a partition is unavailable. Check the brokers and retry.");
            return ExitCode.FAILED;
        }
        return ExitCode.OK;
    }

    private void print(DlqTopicList list) {
        Table table = new Table("topic", "unresolved", "groups");
        list.topics()
                .forEach(topic -> table.row(
                        topic.topic(),
                        topic.open() == null ? "?" : (topic.approximate() ? "<=" : "") + topic.open(),
                        String.join(",", topic.groups())));
        table.print(console);
    }
}

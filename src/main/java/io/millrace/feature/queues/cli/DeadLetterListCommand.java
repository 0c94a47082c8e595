package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists DLQ topics. */
@Command(name = "list", description = "List DLQ topics and their unresolved record counts.")
final class DeadLetterListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private HttpOption http = new HttpOption();

    DeadLetterListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Table table = new Table("topic", "unresolved", "groups");
        http.node().get("/admin/dead-letters").getJsonArray("topics").stream()
                .map(JsonObject.class::cast)
                .forEach(topic -> table.row(
                        topic.getString("topic"),
                        topic.getValue("open") == null ? "?" : topic.getLong("open"),
                        topic.getJsonArray("groups").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(","))));
        table.print(console);
        return ExitCode.OK;
    }
}

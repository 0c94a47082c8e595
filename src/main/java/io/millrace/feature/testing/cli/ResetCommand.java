package io.millrace.feature.testing.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.text.Amounts;
import io.millrace.feature.testing.reset.ResetRequest;
import io.millrace.feature.testing.reset.ResetResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code testing reset} command. */
@Command(name = "reset", description = "Delete all topics, groups, open transactions, schemas and faults.")
final class ResetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Option(
            names = "--topic",
            paramLabel = "name=partitions",
            description = "Create this topic afterwards. Repeatable.")
    private Map<String, Integer> topics = new LinkedHashMap<>();

    @Option(names = "--empty", description = "Do not apply the broker's resource file again.")
    private boolean empty;

    @Option(names = "--force", description = "Also delete topics that have deletion protection.")
    private boolean force;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ResetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        ResetResult result = new TestingClient(options)
                .post("/reset?" + change.dryRunParameter(), new ResetRequest(topics, empty, force), ResetResult.class);
        json.print(
                console,
                result,
                removed -> console.println("%s %s, %s, %s and %s."
                        .formatted(
                                change.dryRun() ? "Would remove" : "Removed",
                                Amounts.count(removed.topics(), "topic"),
                                Amounts.count(removed.groups(), "group"),
                                Amounts.count(removed.transactions(), "open transaction"),
                                Amounts.count(removed.subjects(), "subject"))));
        return ExitCode.OK;
    }
}

package io.millrace.feature.backup.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.backup.restore.ExpiryHold;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends the hold on what had expired when a backup was restored. */
@Command(
        name = "release",
        description = "Let retention delete the records and offsets that had expired when a backup was restored.")
public final class ReleaseCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation prompt.")
    private boolean yes;

    @Mixin
    private NodeOptions node = new NodeOptions();

    public ReleaseCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Confirmation.require(
                console,
                List.of("The restored records and committed offsets that are past their retention will be deleted."),
                yes);
        String released = node.httpClient()
                .delete(ExpiryHold.PATH, ExpiryHold.Released.class)
                .released();
        console.println(released.isEmpty() ? "Nothing is being kept from a restore." : "Released " + released + ".");
        return ExitCode.OK;
    }
}

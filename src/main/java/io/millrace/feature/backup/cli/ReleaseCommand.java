package io.millrace.feature.backup.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.backup.restore.ExpiryHold;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the hold on what had expired when a backup was restored. */
@Command(
        name = "release",
        description = "Let retention delete the records and offsets that had expired when a backup was restored.")
public final class ReleaseCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions node = new NodeOptions();

    public ReleaseCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String held = release("?dry_run=true");
        if (held.isEmpty()) {
            console.println("Nothing is being kept from a restore.");
            return ExitCode.OK;
        }
        change.confirm(
                console, List.of(held + " of the restored backup are past their retention, and will be deleted."));
        String released = release("");
        console.println("Released " + (released.isEmpty() ? held : released) + ".");
        return ExitCode.OK;
    }

    private String release(String query) throws InterruptedException {
        return node.httpClient()
                .delete(ExpiryHold.PATH + query, ExpiryHold.Released.class)
                .released();
    }
}

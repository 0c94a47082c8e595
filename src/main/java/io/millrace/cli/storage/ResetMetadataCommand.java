package io.millrace.cli.storage;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.text.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Accepts the loss of a metadata log. A broker cannot tell that loss from a disk that is not mounted, so it never decides this itself. */
@Command(
        name = "reset-metadata",
        description =
                "Let a broker whose metadata log is permanently lost start with new metadata. Prompts for confirmation.")
final class ResetMetadataCommand implements Callable<Integer> {
    private final Console console;
    private final LogDirRepairs repairs;

    @Parameters(paramLabel = "dir", description = "Any surviving log directory of the stopped broker.")
    private Path directory = Path.of("");

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ResetMetadataCommand(Console console, LogDirRepairs repairs) {
        this.console = console;
        this.repairs = repairs;
    }

    @Override
    public Integer call() {
        try {
            LogDirRepairs.Repair repair = repairs.resetMetadata(directory);
            change.confirm(console, repair.plan());
            repair.action().run();
        } catch (IOException unusable) {
            throw CommandFailure.failed(FileErrorMessages.describe(unusable), unusable);
        }
        console.printlnAndFlush("Accepted the loss of the metadata log. Start the broker.");
        return ExitCode.OK;
    }
}

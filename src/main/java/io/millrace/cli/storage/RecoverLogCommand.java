package io.millrace.cli.storage;

import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.text.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings logs that were set aside back as a new topic. */
@Command(
        name = "recover",
        description =
                "Turn logs that were set aside into a new topic when the broker next starts. Prompts for confirmation.")
final class RecoverLogCommand implements Callable<Integer> {
    private final Console console;
    private final LogDirRepairs repairs;

    @Parameters(
            arity = "1..*",
            paramLabel = "log",
            description = "Directories whose names end in -stray. Each becomes a partition, in this order.")
    private List<Path> logs = List.of();

    @Option(names = "--as", paramLabel = "topic", required = true, description = "Name of the new topic.")
    private String topic = "";

    @Option(
            names = "--data",
            paramLabel = "dir",
            description = "Log directory with the broker's metadata log. Default: the one that contains the first log.")
    private Optional<Path> primary = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    RecoverLogCommand(Console console, LogDirRepairs repairs) {
        this.console = console;
        this.repairs = repairs;
    }

    @Override
    public Integer call() {
        try {
            LogDirRepairs.Repair repair = repairs.recover(
                    logs,
                    topic,
                    primary.orElse(logs.get(0).toAbsolutePath().resolve("..").normalize()));
            change.confirm(console, repair.plan());
            repair.action().run();
        } catch (IOException unusable) {
            throw CommandFailure.failed(FileErrorMessages.describe(unusable), unusable);
        }
        console.printlnAndFlush("Start the broker to create the topic " + topic + ".");
        return ExitCode.OK;
    }
}

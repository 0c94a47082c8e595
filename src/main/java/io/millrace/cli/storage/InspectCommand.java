package io.millrace.cli.storage;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Explains the log directories of a stopped broker. */
@Command(
        name = "inspect",
        description =
                "Show what the log directories of a stopped broker hold, and what a start would do. Changes nothing.")
public final class InspectCommand implements Callable<Integer> {
    private final Console console;
    private final Inspection.Inspector inspector;

    @Parameters(
            arity = "1..*",
            paramLabel = "dir",
            split = ",",
            description =
                    "The directories of the broker's log.dirs. The one with the metadata log also stands for those of its last start.")
    private List<Path> directories = List.of();

    @Mixin
    private JsonOption json = new JsonOption();

    public InspectCommand(Console console, Inspection.Inspector inspector) {
        this.console = console;
        this.inspector = inspector;
    }

    @Override
    public Integer call() {
        if (directories.stream().noneMatch(Files::isDirectory)) {
            throw CommandFailure.failed(directories.get(0).toAbsolutePath()
                    + " is not a directory. Specify the directories of the broker's log.dirs.");
        }
        try {
            json.print(console, inspector.inspect(directories), this::print);
        } catch (IOException unreadable) {
            throw CommandFailure.failed(FileErrorMessages.describe(unreadable), unreadable);
        }
        return ExitCode.OK;
    }

    private void print(Inspection found) {
        Table table = new Table("DIRECTORY", "CLUSTER", "BROKER", "DIRECTORY ID", "METADATA LOG", "STATE");
        found.directories()
                .forEach(directory -> table.row(
                        directory.path(),
                        orDash(directory.clusterId()),
                        orDash(directory.nodeId()),
                        orDash(directory.directoryId()),
                        directory.metadataLog() ? "yes" : "no",
                        directory.state()));
        table.print(console);
        if (!found.logs().isEmpty()) {
            Table logs = new Table("LOG", "TOPIC ID", "START", "END", "SEGMENTS", "SIZE");
            found.logs()
                    .forEach(log -> logs.row(
                            log.path(),
                            orDash(log.topicId()),
                            log.startOffset(),
                            log.endOffset(),
                            log.segments(),
                            DisplayFormat.bytes((double) log.sizeBytes())));
            console.println("");
            logs.print(console);
        }
        if (!found.setAside().isEmpty()) {
            console.println("");
            console.println("Set aside ('millrace log-dir recover' brings a log back as a topic):");
            found.setAside()
                    .forEach(log -> console.println("  %s: %s of %s-%s, since %s, because %s."
                            .formatted(
                                    log.path(),
                                    DisplayFormat.bytes((double) log.sizeBytes()),
                                    log.topic(),
                                    log.partition(),
                                    Instant.ofEpochMilli(log.timeMs()).truncatedTo(ChronoUnit.SECONDS),
                                    log.reason())));
        }
        console.println("");
        console.println(found.startup().starts() ? "The broker would start:" : "The broker would not start:");
        found.startup().steps().forEach(step -> console.println("  " + step));
    }

    private static String orDash(@Nullable Object value) {
        return Objects.toString(value, "-");
    }
}

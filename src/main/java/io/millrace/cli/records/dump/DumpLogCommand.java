package io.millrace.cli.records.dump;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Prints the contents of Millrace or Kafka log files, which have the same formats. It is read-only and can run beside a
 * broker, although data that is being written may then appear torn.
 */
@Command(name = "dump-log", description = "Print and verify segment, index, snapshot and checkpoint files.")
public final class DumpLogCommand implements Callable<Integer> {
    /** Kafka's metadata snapshots contain record batches, unlike other checkpoint files. */
    private static final Pattern SNAPSHOT_OF_METADATA = Pattern.compile("\\d{20}-\\d{10}\\.checkpoint");

    private final Console console;

    @Parameters(arity = "1..*", paramLabel = "path", description = "Files or partition directories to dump.")
    private List<Path> paths = List.of();

    @Option(names = "--deep", description = "Print individual records as well as batches.")
    private boolean deep;

    @Mixin
    private JsonOption json = new JsonOption();

    public DumpLogCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        int faults = 0;
        for (Path path : paths) {
            for (Path file : filesOf(path)) {
                print(new DumpEntry.File(file.toString()));
                faults += dump(file);
            }
        }
        if (faults > 0) {
            throw CommandFailure.failed("Found " + DisplayFormat.count(faults, "error")
                    + (json.enabled()
                            ? ". See the entries of type corruption."
                            : ". See the lines marked CORRUPT above."));
        }
        return ExitCode.OK;
    }

    private void print(DumpEntry entry) {
        json.print(console, entry, text -> console.println(text.line()));
    }

    private static List<Path> filesOf(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private int dump(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        String suffix =
                SNAPSHOT_OF_METADATA.matcher(name).matches() ? "log" : name.substring(name.lastIndexOf('.') + 1);
        return switch (suffix) {
            case "log", "cut" -> new SegmentDump(this::print, deep).print(file);
            case "index", "timeindex", "txnindex", "snapshot" -> new IndexDump(this::print, suffix).print(file);
            default -> text(file, name);
        };
    }

    private int text(Path file, String name) throws IOException {
        if (name.endsWith("checkpoint") || name.endsWith(".metadata") || name.endsWith(".properties")) {
            Files.readAllLines(file).forEach(line -> print(new DumpEntry.Text(line)));
        } else {
            print(new DumpEntry.Unrecognized(Files.size(file)));
        }
        return 0;
    }
}

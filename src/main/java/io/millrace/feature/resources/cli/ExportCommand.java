package io.millrace.feature.resources.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.resources.file.LocalFile;
import io.millrace.feature.resources.http.ResourceExport;
import io.millrace.feature.resources.yaml.InvalidFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes the cluster's resources as a file for {@code apply}. */
@Command(
        name = "export",
        description = {
            "Print the cluster's topics, queues, configs, users, ACLs, quotas and schemas as a YAML file for 'apply'.",
            "Passwords and other secrets are omitted.",
            "  millrace export > resources.yaml"
        })
public final class ExportCommand implements Callable<Integer> {
    /** An export grows with the cluster, and waits for any file that the broker is applying. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Console console;

    @Mixin
    private NodeOptions http = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    public ExportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        ResourceExport export = http.httpClient().withTimeout(TIMEOUT).get(ApplyCommand.PATH, ResourceExport.class);
        String content = export.content();
        json.print(console, export, result -> content.lines().forEach(console::println));
        console.flush();
        export.omissions().forEach(console::printErr);
        try {
            LocalFile.read(
                    "export",
                    new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)),
                    Path.of(""),
                    Map.of());
        } catch (InvalidFileException invalid) {
            invalid.messages("export").forEach(console::printErr);
            throw CommandFailure.failed("The export is complete, but must be edited before it can be applied.");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return ExitCode.OK;
    }
}

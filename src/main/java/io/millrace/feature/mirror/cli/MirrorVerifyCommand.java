package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares this cluster with the source of a link. */
@Command(
        name = "verify",
        description = {
            "Compare this cluster with the source: topics, partitions, end offsets, checksums of the last records, configs, committed offsets and ACLs.",
            "For promoted topics, check for records that exist only at the source.",
            "Exits with code 1 if anything differs or could not be compared."
        })
final class MirrorVerifyCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Parameters(arity = "0..1", paramLabel = "link", description = "Link name. Optional if there is only one link.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "name",
            split = ",",
            description = "Topics to compare. * matches any characters. Default: all.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--wait",
            paramLabel = "duration",
            defaultValue = "10s",
            description = "How long to retry while the mirror catches up. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofSeconds(10);

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    MirrorVerifyCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        return report(
                console,
                json,
                Verification.run(linkClient, clock, linkClient.name(name), topics, checks.skipped(), timeout));
    }

    /** Here a warning fails the command too: the question is whether the clusters agree, and not whether a cut-over is safe. */
    static int report(Console console, JsonOption json, Verification result) {
        json.print(console, result.toResponse(), response -> result.lines().forEach(console::printlnAndFlush));
        if (!result.differences().isEmpty()) {
            throw CommandFailure.failed(
                    result.blocks()
                            ? "Verification failed: the clusters differ, or could not be compared."
                            : "The clusters differ. These are warnings, which do not block a cut-over.");
        }
        if (result.partitions() == 0) {
            throw CommandFailure.failed("Nothing was compared, because the link has no matching topics.");
        }
        json.messages(console).printlnAndFlush(result.summary());
        return ExitCode.OK;
    }
}

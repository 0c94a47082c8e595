package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Wording;
import io.millrace.common.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes copies this cluster's own when nothing is missing. */
@Command(
        name = "promote",
        description = {
            "Make copies of topics writable here, once they have everything: nothing is lost.",
            "Stop the producers and consumers of the other cluster first. Nothing comes from there any more afterwards."
        })
final class MirrorPromoteCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Mixin
    private CopiesOptions copies = new CopiesOptions();

    @Mixin
    private CutOverOptions cutOver = new CutOverOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Accepted as by the other mirror commands. This one never prompts.")
    @SuppressWarnings("UnusedVariable")
    private boolean yes;

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorPromoteCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<String> topics = copies.topics();
        Links links = new Links(options.node());
        List<String> promoted = new TakeOver(console, clock, links)
                .finish(links.name(copies.link()), topics, cutOver, checks.skipped());
        if (promoted.isEmpty()) {
            throw CommandFailure.failed(
                    "None of these topics is copied from elsewhere. 'millrace mirror describe' shows all.");
        }
        console.note("Writable here now: " + Wording.names(promoted) + ".");
        return ExitCode.OK;
    }
}

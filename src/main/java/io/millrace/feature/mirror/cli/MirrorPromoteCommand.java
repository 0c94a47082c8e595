package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Promotes mirror topics once they have caught up. */
@Command(
        name = "promote",
        description = {
            "Make mirror topics writable without data loss. Waits until they have caught up and the"
                    + " verification passes.",
            "Stop the producers and consumers of the source cluster first. Promoted topics are no longer" + " mirrored."
        })
final class MirrorPromoteCommand implements Callable<Integer> {
    private final Console console;
    private final Clock clock;

    @Mixin
    private MirrorTopicOptions copies = new MirrorTopicOptions();

    @Mixin
    private CutOverOptions cutOver = new CutOverOptions();

    @Mixin
    private CheckOptions checks = new CheckOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorPromoteCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<String> topics = copies.topics();
        LinkClient linkClient = new LinkClient(options.httpClient());
        String link = linkClient.name(copies.link());
        if (change.dryRun()) {
            change.stopIfDryRun(linkClient.planPromotion(link, topics));
        }
        List<String> promoted =
                new CutOverRunner(console, clock, linkClient).finish(link, topics, cutOver, checks.skipped());
        if (promoted.isEmpty()) {
            throw CommandFailure.failed(
                    "None of these topics is a mirror topic of the link. Run 'millrace mirror describe' to list"
                            + " its topics.");
        }
        console.printErr("Now writable: " + DisplayFormat.names(promoted) + ".");
        return ExitCode.OK;
    }
}

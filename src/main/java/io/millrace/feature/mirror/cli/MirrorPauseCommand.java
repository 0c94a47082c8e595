package io.millrace.feature.mirror.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.feature.mirror.http.LinkUpdate;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Pauses a link. */
@Command(
        name = "pause",
        description =
                "Stop mirroring records, topics, configs, committed offsets and ACLs until 'mirror resume'. The topics stay read-only.")
final class MirrorPauseCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "link", description = "Link name. Optional if there is only one link.")
    private Optional<String> name = Optional.empty();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    MirrorPauseCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        String link = linkClient.name(name);
        linkClient.update(link, LinkUpdate.pause(true), change.dryRun());
        change.stopIfDryRun("Pause link " + link + ".");
        console.printErr("Paused link " + link
                + ". Resume it before retention at the source deletes records that are not yet mirrored.");
        return ExitCode.OK;
    }
}

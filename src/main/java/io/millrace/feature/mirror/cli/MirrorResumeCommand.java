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

/** Resumes a paused link. */
@Command(name = "resume", description = "Resume a paused link from where it stopped.")
final class MirrorResumeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(arity = "0..1", paramLabel = "link", description = "Link name. Optional if there is only one link.")
    private Optional<String> name = Optional.empty();

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    MirrorResumeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        LinkClient linkClient = new LinkClient(options.httpClient());
        String link = linkClient.name(name);
        linkClient.update(link, LinkUpdate.pause(false), change.dryRun());
        change.stopIfDryRun("Resume link " + link + ".");
        console.printErr("Resumed link " + link + ". Run 'millrace mirror describe " + link + "' to see its lag.");
        return ExitCode.OK;
    }
}

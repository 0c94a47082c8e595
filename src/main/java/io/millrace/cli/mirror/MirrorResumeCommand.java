package io.millrace.cli.mirror;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Resumes a paused link. */
@Command(name = "resume", description = "Continue mirroring where a paused link stopped.")
final class MirrorResumeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(
            arity = "0..1",
            paramLabel = "link",
            description = "Name of the link; may be left out where there is one.")
    private Optional<String> name = Optional.empty();

    @Mixin
    private NodeOptions options = new NodeOptions();

    MirrorResumeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Links links = new Links(options.node());
        String link = links.name(name);
        links.update(link, new JsonObject().put("paused", false));
        console.note("The link " + link + " is resumed. 'millrace mirror describe " + link + "' shows its lag.");
        return ExitCode.OK;
    }
}

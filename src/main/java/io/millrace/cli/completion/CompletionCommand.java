package io.millrace.cli.completion;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** Prints a completion script. The script contains the whole command table, so completing a word starts no JVM. */
@Command(
        name = "completion",
        description = "Print the completion script for bash, zsh or fish.",
        footer = {
            "",
            "To enable completion, add one line to the shell's startup file:",
            "  ~/.bashrc:                   eval \"$(millrace completion bash)\"",
            "  ~/.zshrc, after compinit:    eval \"$(millrace completion zsh)\"",
            "  ~/.config/fish/config.fish:  millrace completion fish | source"
        })
public final class CompletionCommand implements Callable<Integer> {
    enum Shell {
        BASH,
        ZSH,
        FISH
    }

    private final Console console;
    private final Supplier<CommandSpec> allCommands;

    @Parameters(paramLabel = "shell", description = "bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    @Mixin
    private JsonOption json = new JsonOption();

    /** Creates the command. It calls {@code allCommands}, which loads every command, only when it runs. */
    public CompletionCommand(Console console, Supplier<CommandSpec> allCommands) {
        this.console = console;
        this.allCommands = allCommands;
    }

    @Override
    public Integer call() {
        List<CommandNode> commands = CommandNode.tree(allCommands.get());
        String script = switch (shell) {
            case BASH -> BashScript.of(commands);
            case ZSH -> ZshScript.of(commands);
            case FISH -> FishScript.of(commands);
        };
        json.print(
                console, Map.of("script", script), result -> console.records().print(script));
        return ExitCode.OK;
    }
}

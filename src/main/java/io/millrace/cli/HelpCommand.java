package io.millrace.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.text.NameSuggestions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** Prints the help of a command at any depth. Picocli's own help command goes only one level down. */
@Command(name = "help", description = "Show the help of a command, such as 'help topic create'.")
final class HelpCommand implements Callable<Integer> {
    private final Console console;
    private final Function<String[], CommandLine> commandLines;

    @Parameters(paramLabel = "command", description = "The command and its subcommand. Default: list all commands.")
    private List<String> words = List.of();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Described(String command, String description, List<String> subcommands, List<Flag> options) {}

    private record Flag(List<String> names, String description) {}

    /** @param commandLines creates the top-level command for some arguments */
    HelpCommand(Console console, Function<String[], CommandLine> commandLines) {
        this.console = console;
        this.commandLines = commandLines;
    }

    @Override
    public Integer call() {
        CommandLine command = commandLines.apply(words.toArray(String[]::new));
        for (String word : words) {
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                String parent = command.getCommandSpec().qualifiedName();
                throw CommandFailure.usage("There is no command '" + parent + " " + word + "'."
                        + NameSuggestions.hint(word, command.getSubcommands().keySet()) + " See '" + parent
                        + " --help'.");
            }
            command = next;
        }
        if (json.enabled()) {
            console.printJson(describe(command));
        } else {
            command.usage(console.helpWriter());
        }
        return ExitCode.OK;
    }

    private static Described describe(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        return new Described(
                command.qualifiedName(),
                String.join("\n", command.usageMessage().description()),
                List.copyOf(line.getHelp().subcommands().keySet()),
                command.options().stream()
                        .filter(option -> !option.hidden())
                        .map(option -> new Flag(List.of(option.names()), String.join("\n", option.description())))
                        .toList());
    }
}

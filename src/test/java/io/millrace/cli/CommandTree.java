package io.millrace.cli;

import io.millrace.cli.terminal.CapturedConsole;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All commands, including those of the features. */
public final class CommandTree {
    private CommandTree() {}

    /** Returns each command under its full name, such as "millrace topic list". */
    public static Map<String, CommandSpec> byName() {
        Map<String, CommandSpec> commands = new TreeMap<>();
        collect("millrace", new CapturedConsole("").runner().commandLine(), commands);
        return commands;
    }

    private static void collect(String name, CommandLine command, Map<String, CommandSpec> commands) {
        commands.put(name, command.getCommandSpec());
        command.getSubcommands().forEach((word, subcommand) -> collect(name + " " + word, subcommand, commands));
    }
}

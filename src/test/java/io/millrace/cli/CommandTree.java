package io.millrace.cli;

import io.millrace.cli.terminal.CapturedConsole;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All commands, including those of the features. */
public final class CommandTree {
    /** The last words of the commands that only read. Any other command counts as changing something. */
    private static final Set<String> READING = Set.of("""
            list describe show status get health activity clients members tasks history explain check verify storage
            find-hanging balance export consume instances inspect dump-log faults failed await-assignment await-caught-up
            await-records completion version help""".split("\\s"));

    private CommandTree() {}

    /** Returns the visible commands that do more than hold subcommands. */
    static Map<String, CommandSpec> runnable() {
        Map<String, CommandSpec> commands = byName();
        commands.values()
                .removeIf(command -> command.usageMessage().hidden() || !(command.userObject() instanceof Callable));
        return commands;
    }

    static Map<String, CommandSpec> changing() {
        Map<String, CommandSpec> commands = runnable();
        commands.values().removeIf(command -> READING.contains(command.name()));
        return commands;
    }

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

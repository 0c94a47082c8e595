package io.millrace.cli.group;

import io.millrace.cli.terminal.Console;
import io.millrace.common.Clock;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Parent of the consumer group commands. */
@Command(
        name = "group",
        synopsisSubcommandLabel = "COMMAND",
        description = "Manage consumer groups, share groups and Kafka Streams applications.")
public final class GroupCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    public static CommandLine withSubcommands(Console console, Clock clock) {
        return new CommandLine(new GroupCommand())
                .addSubcommand("list", new GroupListCommand(console))
                .addSubcommand("describe", new GroupDescribeCommand(console, clock))
                .addSubcommand("members", new GroupMembersCommand(console))
                .addSubcommand("tasks", new GroupTasksCommand(console))
                .addSubcommand("history", new GroupHistoryCommand(console))
                .addSubcommand("reset-offsets", new GroupResetOffsetsCommand(console, clock))
                .addSubcommand("dead-letter", new GroupDeadLetterCommand(console))
                .addSubcommand("delete", new GroupDeleteCommand(console));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing group subcommand.");
    }
}

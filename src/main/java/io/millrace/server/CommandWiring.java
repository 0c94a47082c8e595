package io.millrace.server;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandRunner;
import io.millrace.cli.config.ConfigCommand;
import io.millrace.cli.records.consume.ConsumeCommand;
import io.millrace.cli.records.produce.ProduceCommand;
import io.millrace.cli.restore.RestoreCommand;
import io.millrace.cli.start.NodeStarter;
import io.millrace.cli.storage.InspectCommand;
import io.millrace.cli.storage.LogDirCommand;
import io.millrace.cli.terminal.Console;
import io.millrace.common.Clock;
import io.millrace.server.offline.OfflineInspector;
import io.millrace.server.offline.OfflineRepairs;

/** Assembles the command line from the core commands and those of the features. Stateless. */
public final class CommandWiring {

    private CommandWiring() {}

    /** Creates a runner with all commands. */
    public static CommandRunner runner(Console console, NodeStarter starter, Clock clock) {
        // A lambda, because a method reference would load the config loader for every command.
        CommandContext context =
                new CommandContext(console, clock, request -> BrokerConfigLoader.load(request), Features::extensions);
        return new CommandRunner(context, starter, commands -> {
            commands.addAfter(
                    "topic", "config", () -> ConfigCommand.withSubcommands(console, BrokerConfigLoader::check));
            commands.addAfter(
                    "user",
                    "produce",
                    () -> new ProduceCommand(console, clock, context::serdes, new HttpRecordFormat()));
            commands.addAfter(
                    "produce",
                    "consume",
                    () -> new ConsumeCommand(
                            console, clock, context::serdes, CelConsumeFilter::new, new HttpRecordFormat()));
            commands.addAfter("dump-log", "inspect", () -> new InspectCommand(console, new OfflineInspector()));
            commands.addAfter("inspect", "log-dir", () -> LogDirCommand.withSubcommands(console, new OfflineRepairs()));
            commands.addAfter("start", "restore", () -> RestoreCommand.withSubcommands(context));
            Features.all().forEach(feature -> feature.addCommands(commands, context));
        });
    }
}

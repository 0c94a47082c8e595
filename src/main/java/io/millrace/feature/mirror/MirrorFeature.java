package io.millrace.feature.mirror;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.mirror.cli.MigrateCommand;
import io.millrace.feature.mirror.cli.MirrorCommand;

/** Mirror links, and the {@code mirror} and {@code migrate} commands. Stateless. */
public final class MirrorFeature implements Feature {
    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("user", "mirror", () -> MirrorCommand.withSubcommands(context.console(), context.clock()));
        commands.addAfter("mirror", "migrate", () -> new MigrateCommand(context.console(), context.clock()));
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new MirrorWiring(context);
    }
}

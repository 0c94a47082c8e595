package io.millrace.feature.schedules;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.schedules.cli.ScheduleCommand;

/** Delayed and repeating delivery through schedule topics. Stateless. */
public final class SchedulesFeature implements Feature {
    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter(
                "consume", "schedule", () -> ScheduleCommand.withSubcommands(context.console(), context.clock()));
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new SchedulesWiring(context);
    }
}

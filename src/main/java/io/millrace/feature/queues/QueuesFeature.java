package io.millrace.feature.queues;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.cli.group.GroupSubcommand;
import io.millrace.common.Extensions;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.queues.cli.DeadLetterCommand;
import io.millrace.feature.queues.cli.GroupDeadLetterCommand;
import io.millrace.feature.queues.cli.QueueCommand;
import io.millrace.feature.queues.restore.ShareStateCorrection;
import io.millrace.metadata.internaltopic.InternalTopics;

/** Share consumers and dead-letter queues. Stateless. */
public final class QueuesFeature implements Feature {
    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("group", "queue", () -> QueueCommand.withSubcommands(context.console()));
        commands.addAfter("queue", "dead-letter", () -> DeadLetterCommand.withSubcommands(context.console()));
    }

    @Override
    public void provideExtensions(Extensions extensions) {
        extensions.provide(GroupSubcommand.class, new GroupSubcommand("dead-letter", GroupDeadLetterCommand::new));
        extensions.provide(
                Correction.ForTopic.class,
                new Correction.ForTopic(InternalTopics.SHARE_GROUP_STATE, ShareStateCorrection::new));
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new QueuesWiring(context);
    }
}

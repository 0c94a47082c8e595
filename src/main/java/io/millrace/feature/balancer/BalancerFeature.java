package io.millrace.feature.balancer;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.balancer.cli.BalanceCommand;

/** Automatic balancing of leaders and replicas. Stateless. */
public final class BalancerFeature implements Feature {
    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("partition", "balance", () -> new BalanceCommand(context.console()));
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new BalancerWiring(context);
    }
}

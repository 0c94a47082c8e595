package io.millrace.feature.resources;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.resources.cli.ApplyCommand;
import io.millrace.feature.resources.cli.ExportCommand;

/** Declared resources: {@code apply}, {@code export} and {@code start --apply}. Stateless. */
public final class ResourcesFeature implements Feature {

    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("user", "apply", () -> new ApplyCommand(context.console()));
        commands.addAfter("apply", "export", () -> new ExportCommand(context.console()));
    }

    @Override
    public void validate(BrokerConfig config) throws ConfigException {
        if (config.resourceFile().isPresent()) {
            ResourcesWiring.read(config.resourceFile().get());
        }
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new ResourcesWiring(context);
    }
}

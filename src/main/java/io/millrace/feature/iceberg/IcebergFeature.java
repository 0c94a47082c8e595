package io.millrace.feature.iceberg;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.iceberg.cli.TableCommand;
import io.millrace.feature.schemas.SchemasFeature;
import java.util.List;

/** Topics as Apache Iceberg tables. Stateless. */
public final class IcebergFeature implements Feature {

    @Override
    public List<Class<? extends Feature>> dependencies() {
        return List.of(SchemasFeature.class);
    }

    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("topic", "table", () -> TableCommand.withSubcommands(context.console()));
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new IcebergWiring(context);
    }
}

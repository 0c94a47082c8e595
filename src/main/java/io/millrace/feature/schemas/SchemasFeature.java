package io.millrace.feature.schemas;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.cli.records.RecordSerdes;
import io.millrace.common.Extensions;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.Feature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.schemas.cli.RegistrySerdes;
import io.millrace.feature.schemas.cli.SchemaCommand;

/** A Confluent-compatible schema registry for Avro, Protobuf and JSON Schema. Stateless. */
public final class SchemasFeature implements Feature {

    @Override
    public void addCommands(CommandTable commands, CommandContext context) {
        commands.addAfter("role", "schema", () -> SchemaCommand.withSubcommands(context.console()));
    }

    @Override
    public void provideExtensions(Extensions extensions) {
        extensions.provide(RecordSerdes.class, new RegistrySerdes());
    }

    @Override
    public BrokerFeature create(FeatureContext context) {
        return new SchemasWiring(context);
    }
}

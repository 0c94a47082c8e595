package io.millrace.feature;

import io.millrace.cli.CommandContext;
import io.millrace.cli.CommandTable;
import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import java.io.IOException;
import java.util.List;

/**
 * An optional part of the product. Every command line instantiates all features, so an implementation has no fields and
 * no logger, and mentions other classes only in method bodies. Stateless.
 */
public interface Feature {

    /** Returns the features whose classes this one imports. They must be listed before it. */
    default List<Class<? extends Feature>> dependencies() {
        return List.of();
    }

    /** Adds the feature's top-level commands. */
    default void addCommands(CommandTable commands, CommandContext context) {}

    /** Provides the extensions that need no running broker. Both commands and brokers see them. */
    default void provideExtensions(Extensions extensions) {}

    /**
     * Checks what the config refers to, before the broker opens its data or joins its cluster.
     *
     * @throws ConfigException with one line for each error
     */
    default void validate(BrokerConfig config) throws ConfigException {}

    /**
     * Rejects a config with which the log directories cannot start, before any feature changes them.
     *
     * @throws IOException with a user-facing message
     */
    default void checkDirectories(BrokerConfig config, Clock clock) throws IOException {}

    /**
     * Prepares the log directories of a starting broker, before it reads them.
     *
     * @throws IOException with a user-facing message, if the broker must not start
     */
    default void prepareDirectories(BrokerConfig config, Clock clock) throws IOException {}

    /**
     * Creates the feature's part of one broker, without starting anything. This is the last chance to provide
     * extensions to the core coordinators.
     */
    BrokerFeature create(FeatureContext context);
}

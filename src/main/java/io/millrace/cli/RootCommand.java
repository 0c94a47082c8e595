package io.millrace.cli;

import io.millrace.cli.client.ProfileSelection;
import io.millrace.common.logging.LogLevel;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The top-level {@code millrace} command, with the global options. Confined to the thread that runs the command. */
@Command(
        name = "millrace",
        versionProvider = VersionCommand.Provider.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "A Kafka-compatible log broker and its command-line tools.",
        commandListHeading = "",
        footer = {"", "Run 'millrace help COMMAND' for more information on a command."})
final class RootCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // Picocli acts on the option itself.
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version and exit.")
    @SuppressWarnings("UnusedVariable") // Picocli acts on the option itself.
    private boolean version;

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Print the stack trace if the command fails.")
    private boolean debug;

    @Option(
            names = "--log-level",
            paramLabel = "level",
            scope = ScopeType.INHERIT,
            description = "Log level: error, warn, info, debug or trace. Overrides the environment variable"
                    + " MILLRACE_LOG_LEVEL.")
    private Optional<LogLevel> logLevel = Optional.empty();

    @Option(
            names = ProfileSelection.OPTION,
            paramLabel = "name",
            description = "Connect with this profile. The option can also follow the command.")
    @SuppressWarnings("UnusedVariable") // ProfileSelection reads it from the parse result.
    private Optional<String> profile = Optional.empty();

    boolean debug() {
        return debug;
    }

    Optional<LogLevel> logLevel() {
        return logLevel;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command.");
    }
}

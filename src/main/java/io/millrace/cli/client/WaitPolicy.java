package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DurationText;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * How long a command waits for its brokers. One that changes something waits through an outage, because a script may be
 * restarting brokers. One that only reads gives up early, unless it has a timeout. Immutable.
 *
 * @param timeout the value of {@code --timeout}, which replaces the default timeout of each request
 */
public record WaitPolicy(Optional<Duration> timeout, boolean changesState) {
    static final WaitPolicy READ_ONLY = new WaitPolicy(Optional.empty(), false);
    static final String OPTION = "--timeout";
    static final String HELP = "Request timeout in seconds. The command also waits this long for a lost quorum or an"
            + " offline partition, even if it only reads.";

    private static final int MAX_TIMEOUT_SECONDS = 86_400;

    /** Adds the option to every command that connects to a broker, unless the command defines it. */
    public static void addOption(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        if (command.findOption(OPTION) == null
                && ProfileSelection.connections(command).findAny().isPresent()) {
            command.addOption(OptionSpec.builder(OPTION)
                    .paramLabel("seconds")
                    .type(Optional.class)
                    .auxiliaryTypes(Integer.class)
                    .converters(new DurationText.Seconds())
                    .description(HELP + " Default: depends on the request, typically 15 to read and 30 to change.")
                    .build());
        }
        line.getSubcommands().values().forEach(WaitPolicy::addOption);
    }

    /** Passes the policy of a parsed command to its connections. */
    public static void apply(CommandSpec command) {
        ProfileSelection.connections(command).forEach(connection -> connection.waitAccordingTo(of(command)));
    }

    /** A command's own option of another type limits the whole command, not each request. */
    private static WaitPolicy of(CommandSpec command) {
        Object value = command.findOption(OPTION).getValue();
        Optional<Duration> timeout = value instanceof Optional<?> given && given.orElse(null) instanceof Integer seconds
                ? Optional.of(validate(seconds))
                : Optional.empty();
        return new WaitPolicy(timeout, !ProfileSelection.isReadOnly(command));
    }

    static Duration validate(int seconds) {
        if (seconds < 1 || seconds > MAX_TIMEOUT_SECONDS) {
            throw CommandFailure.usage(OPTION + " must be between 1 and " + MAX_TIMEOUT_SECONDS + " seconds.");
        }
        return Duration.ofSeconds(seconds);
    }

    boolean waitsThroughOutages() {
        return changesState || timeout.isPresent();
    }

    WaitPolicy forChanges() {
        return new WaitPolicy(timeout, true);
    }
}

package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.text.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Decides which profile a command uses: the one named by {@code --profile}, else by the environment, else the current
 * one. A profile applies as a whole or not at all, so its credentials go only to its own addresses. Stateless.
 */
public final class ProfileSelection {
    public static final String OPTION = "--profile";

    /** Every other command may change something, and so names its profile before it runs. */
    private static final Set<String> READ_ONLY_COMMANDS = Set.of(
            "list",
            "describe",
            "show",
            "failed",
            "status",
            "get",
            "health",
            "activity",
            "clients",
            "members",
            "tasks",
            "history",
            "explain",
            "check",
            "verify",
            "storage",
            "find-hanging",
            "balance",
            "export",
            "consume");

    private ProfileSelection() {}

    /**
     * Applies the selected profile to the connection options of a parsed command.
     *
     * @return a note to print if the command fails, unless it has been printed already
     */
    public static Optional<String> apply(ParseResult parsed, ProfileStore store, Console console) {
        Optional<String> named = Optional.empty();
        ParseResult last = parsed;
        for (ParseResult level = parsed; level != null; level = level.subcommand()) {
            if (level.isUsageHelpRequested() || level.isVersionHelpRequested()) {
                return Optional.empty();
            }
            OptionSpec option = level.matchedOption(OPTION);
            named = option == null ? named : option.getValue();
            last = level;
        }
        CommandSpec command = last.commandSpec();
        List<ConnectionOptions> connections = connections(command).toList();
        if (connections.isEmpty()) {
            if (named.isPresent()) {
                throw CommandFailure.usage("'" + command.qualifiedName() + "' does not use " + OPTION + ".");
            }
            return Optional.empty();
        }
        Optional<String> note = named.or(store::nameInEnvironment)
                .or(store::current)
                .map(store::load)
                .map(
                        named.isPresent()
                                ? profile -> require(profile, connections, console)
                                : profile -> offer(profile, connections, console));
        if (isReadOnly(command)) {
            return note;
        }
        note.ifPresent(console::printErr);
        return Optional.empty();
    }

    static boolean isReadOnly(CommandSpec command) {
        return READ_ONLY_COMMANDS.contains(command.name());
    }

    static Stream<ConnectionOptions> connections(CommandSpec command) {
        return command.mixins().values().stream()
                .flatMap(mixin -> mixin.userObject() instanceof ConnectionOptions options
                        ? Stream.of(options)
                        : connections(mixin));
    }

    private static String require(Profile profile, List<ConnectionOptions> connections, Console console) {
        conflict(profile, connections).ifPresent(option -> {
            throw CommandFailure.usage(option + " is not part of profile '" + profile.name()
                    + "', and a profile's credentials are sent only to its own addresses. Remove it or " + OPTION
                    + ".");
        });
        return use(profile, connections, console);
    }

    private static String offer(Profile profile, List<ConnectionOptions> connections, Console console) {
        return conflict(profile, connections)
                .map(option -> "Not using profile '" + profile.name() + "', because " + option + " is given.")
                .orElseGet(() -> use(profile, connections, console));
    }

    private static Optional<String> conflict(Profile profile, List<ConnectionOptions> connections) {
        return connections.stream()
                .flatMap(options -> options.conflictWith(profile).stream())
                .findFirst();
    }

    private static String use(Profile profile, List<ConnectionOptions> connections, Console console) {
        warnIfExposed(profile, console);
        List<String> addresses = connections.stream()
                .map(options -> Redaction.ofAddress(options.use(profile)))
                .toList();
        return "Using profile '" + profile.name() + "' (" + String.join(", ", addresses) + ").";
    }

    private static void warnIfExposed(Profile profile, Console console) {
        PosixFileAttributeView view = Files.getFileAttributeView(profile.file(), PosixFileAttributeView.class);
        try {
            if (view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
                console.printErr("millrace: Other users can read profile '" + profile.name() + "'. Run: chmod 600 "
                        + profile.file());
            }
        } catch (IOException e) {
            throw CommandFailure.failed("Cannot read " + profile.file() + ": " + ClientErrors.reason(e), e);
        }
    }
}

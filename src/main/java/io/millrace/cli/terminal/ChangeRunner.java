package io.millrace.cli.terminal;

import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Completes the commands that have {@link ChangeOptions}. It prints the plan of a dry run, and provides {@code --json} for
 * those whose result is only text. Stateless.
 */
public final class ChangeRunner {
    static final String DRY_RUN_NOTE = "This was a dry run. Nothing was changed.";
    private static final String JSON = "--json";

    /** @param output the lines that standard output would have without {@code --json} */
    private record Report(boolean dryRun, List<String> plan, List<String> output) {}

    private ChangeRunner() {}

    /** Adds {@code --json} to every command that changes something, unless the command defines it. */
    public static void addJsonOption(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        if (command.findOption(JSON) == null && changeOptions(command).isPresent()) {
            command.addOption(OptionSpec.builder(JSON)
                    .type(boolean.class)
                    .initialValue(false)
                    .description("Print the plan and the output as JSON.")
                    .build());
        }
        line.getSubcommands().values().forEach(ChangeRunner::addJsonOption);
    }

    /** Executes a parsed command, and returns its exit code. */
    public static int run(CommandSpec command, Console console, IntSupplier execution) {
        Optional<ChangeOptions> found = changeOptions(command);
        if (found.isEmpty() || command.commandLine().isUsageHelpRequested()) {
            return execution.getAsInt();
        }
        ChangeOptions change = found.get();
        OptionSpec jsonOption = command.findOption(JSON);
        boolean json = jsonOption.<Boolean>getValue();
        boolean hasOwnJson = jsonOption.userObject() != null;
        List<String> output = List.of();
        int exitCode = ExitCode.OK;
        try (Console.Diversion diversion = console.divertResults(json && !hasOwnJson)) {
            exitCode = execution.getAsInt();
            if (!json || hasOwnJson) {
                return exitCode;
            }
            output = diversion.lines();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof ChangeOptions.DryRunComplete)) {
                throw failed;
            }
        }
        if (json) {
            console.printJson(new Report(change.dryRun(), change.plan(), output));
        } else {
            change.plan().forEach(console::printlnAndFlush);
            console.printErr(DRY_RUN_NOTE);
        }
        return exitCode;
    }

    private static Optional<ChangeOptions> changeOptions(CommandSpec command) {
        return mixins(command)
                .filter(ChangeOptions.class::isInstance)
                .map(ChangeOptions.class::cast)
                .findFirst();
    }

    private static Stream<Object> mixins(CommandSpec command) {
        return command.mixins().values().stream()
                .flatMap(mixin -> Stream.concat(Stream.of(mixin.userObject()), mixins(mixin)));
    }
}

package io.millrace.cli.restore;

import io.millrace.cli.CommandContext;
import io.millrace.cli.start.StartCommand;
import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.CommandTree;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.InstantText;
import io.millrace.common.config.BrokerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rebuilds a broker's directories from a backup. */
@Command(
        name = "restore",
        description = {
            "Restore a backup to empty data directories. Shows the plan and prompts for confirmation.",
            "With --from, run it once, with the configuration of the first broker. The other brokers start empty.",
            "Without --from, it restores from object storage. Run it for each broker before you start any."
        })
public final class RestoreCommand implements Callable<Integer> {
    private final Console console;
    private final CommandContext context;

    @Option(names = "--from", paramLabel = "directory", description = "Directory that 'millrace backup' has written.")
    private Optional<Path> from = Optional.empty();

    @Option(
            names = "--as-of",
            paramLabel = "time",
            description =
                    "Restore the newest state of the directory that is not later than this: " + InstantText.FORMS + ".")
    private Optional<Instant> asOf = Optional.empty();

    @Option(
            names = "--brokers",
            paramLabel = "id",
            split = ",",
            description = "Node IDs of the new cluster, beginning with this broker. Default: those of the original.")
    private List<Integer> brokers = new ArrayList<>();

    @Option(names = "--data", paramLabel = "dir", description = "Data directory. Shorthand for --set log.dirs=dir.")
    private Optional<Path> dataDirectory = Optional.empty();

    @Option(names = "--set", paramLabel = "key=value", description = "Set a broker config, as for 'start'. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--config", paramLabel = "file", description = "Broker properties file.")
    private Optional<Path> configFile = Optional.empty();

    @Option(
            names = "--cluster-id",
            paramLabel = "id",
            description = "ID of the cluster to restore, if the bucket contains several.")
    private String cluster = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--allow-missing",
            description = "Restore the remaining data even if records are missing from the bucket.")
    private boolean allowMissing;

    @Option(
            names = "--allow-low-space",
            description = "Restore even if a broker on that disk would be low on space afterward.")
    private boolean allowLowSpace;

    private RestoreCommand(CommandContext context) {
        this.console = context.console();
        this.context = context;
    }

    public static CommandTree withSubcommands(CommandContext context) {
        CommandTree tree = new CommandTree(new RestoreCommand(context));
        context.extensions()
                .get()
                .all(RestoreSubcommand.class)
                .forEach(command ->
                        tree.addSubcommand(command.name(), command.factory().apply(context.console())));
        return tree;
    }

    private Restoration plan() {
        if (from.isPresent() ? !cluster.isEmpty() || allowMissing : asOf.isPresent() || !brokers.isEmpty()) {
            throw CommandFailure.usage(
                    "--as-of and --brokers need --from. --cluster-id and --allow-missing cannot be used with it.");
        }
        Map<String, String> merged = new LinkedHashMap<>(settings);
        dataDirectory.ifPresent(
                directory -> StartCommand.applyShorthand(merged, "--data", "log.dirs", directory.toString()));
        BrokerConfig config = context.configLoader().apply(new StartRequest(configFile, merged, false));
        rejectUnintendedConfig(config);
        return from.isPresent()
                ? source(Restoration.FromDirectory.class, "backups to a directory")
                        .plan(context, config, allowLowSpace, new Restoration.Directory(from.get(), asOf, brokers))
                : source(Restoration.FromBucket.class, "tiered storage").plan(context, config, allowLowSpace, cluster);
    }

    /** With the addresses and the cluster of the machine's own broker, a test of a backup would take that broker's place. */
    private void rejectUnintendedConfig(BrokerConfig config) {
        String file = System.getProperty(StartRequest.DEFAULT_FILE_PROPERTY);
        if (from.isEmpty() || configFile.isPresent() || file == null) {
            return;
        }
        for (Path directory : context.configLoader()
                .apply(new StartRequest(configFile, Map.of(), false))
                .logDirs()) {
            if (!config.logDirs().contains(directory) && Files.exists(directory.resolve("meta.properties"))) {
                throw CommandFailure.usage("Without --config, the restored broker would use " + file
                        + ", which belongs to the broker in " + directory + ". To test the backup, give 'restore' and"
                        + " 'start' another file, such as --config /dev/null. To replace that broker, use --config "
                        + file + ".");
            }
        }
    }

    private <T> T source(Class<T> type, String feature) {
        return context.extensions()
                .get()
                .find(type)
                .orElseThrow(
                        () -> CommandFailure.failed("This build does not include " + feature + ". Use one that does."));
    }

    @Override
    public Integer call() throws IOException {
        try (Restoration restoration = plan()) {
            List<String> plan = new ArrayList<>(restoration.plan());
            if (!restoration.missingRanges().isEmpty()) {
                plan.add("Missing from the bucket:");
                restoration.missingRanges().forEach(line -> plan.add("  " + line));
                if (!allowMissing) {
                    plan.forEach(console::printlnAndFlush);
                    throw CommandFailure.failed(
                            "Nothing was restored, because records are missing from the bucket. Recover the missing"
                                    + " objects, or use --allow-missing to restore the remaining data.");
                }
            }
            change.confirm(console, plan);
            restoration.execute(allowMissing).forEach(console::printlnAndFlush);
            console.printlnAndFlush("Restore complete. You can now start the broker.");
            return ExitCode.OK;
        }
    }
}

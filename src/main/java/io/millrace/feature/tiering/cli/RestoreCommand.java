package io.millrace.feature.tiering.cli;

import io.millrace.cli.start.StartRequest;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Rebuilds a broker's directories from its cluster's remote storage. */
@Command(
        name = "restore",
        description = {
            "Restore a cluster from its backup in object storage after all disks are lost.",
            "Run this command once for each broker, with that broker's configuration, before you start"
                    + " any broker. It shows the plan and prompts for confirmation."
        })
public final class RestoreCommand implements Callable<Integer> {
    private final Console console;
    private final Restoration.Planner planner;

    @Option(names = "--set", paramLabel = "key=value", description = "Set a broker config, as for 'start'. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--config", paramLabel = "file", description = "Broker properties file.")
    private Optional<Path> configFile = Optional.empty();

    @Option(
            names = "--cluster-id",
            paramLabel = "id",
            description = "ID of the cluster to restore, if the bucket contains several.")
    private String cluster = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation prompt.")
    private boolean yes;

    @Option(
            names = "--allow-missing",
            description = "Restore the remaining data even if records are missing from the bucket.")
    private boolean allowMissing;

    public RestoreCommand(Console console, Restoration.Planner planner) {
        this.console = console;
        this.planner = planner;
    }

    @Override
    public Integer call() throws IOException {
        try (Restoration restoration = planner.plan(new StartRequest(configFile, settings, false), cluster)) {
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
            Confirmation.require(console, plan, yes);
            restoration.execute(allowMissing).forEach(console::printlnAndFlush);
            console.printlnAndFlush("Restore complete. You can now start the broker.");
            return ExitCode.OK;
        }
    }
}

package io.millrace.cli.start;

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

/** Makes the directories of a node anew out of what its cluster had in the object store. */
@Command(
        name = "restore",
        description = {
            "Bring a cluster back from its object store when all its disks are lost.",
            "Run it once for each node, with the settings that the node is started with, before the first one starts. It shows first what comes back."
        })
public final class RestoreCommand implements Callable<Integer> {
    private final Console console;
    private final Restoration.Maker maker;

    @Option(names = "--set", paramLabel = "key=value", description = "Set one config key, as for start; repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--config", paramLabel = "file", description = "Properties file with config keys.")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "--cluster-id", paramLabel = "id", description = "Which cluster, if the bucket has several.")
    private String cluster = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(
            names = "--allow-missing",
            description = "Restore the rest if the bucket lacks records that it should have.")
    private boolean allowMissing;

    public RestoreCommand(Console console, Restoration.Maker maker) {
        this.console = console;
        this.maker = maker;
    }

    @Override
    public Integer call() throws IOException {
        try (Restoration restoration = maker.plan(new StartRequest(configFile, settings, false), cluster)) {
            List<String> plan = new ArrayList<>(restoration.plan());
            if (!restoration.missing().isEmpty()) {
                plan.add("Missing in the bucket:");
                restoration.missing().forEach(line -> plan.add("  " + line));
                if (!allowMissing) {
                    plan.forEach(console::say);
                    throw CommandFailure.failed(
                            "Nothing was restored, because the bucket lacks records that it should have."
                                    + " Put the objects back, or restore the rest with --allow-missing.");
                }
            }
            Confirmation.require(console, plan, yes);
            restoration.carryOut(allowMissing).forEach(console::say);
            console.say("The node can be started.");
            return ExitCode.OK;
        }
    }
}

package io.millrace.cli.debug;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.debug.BundleSource.BrokerFiles;
import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.DurationText;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import io.millrace.common.file.FreeSpace;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Collects the diagnostics of all brokers, concurrently, so that one that hangs delays the command by one timeout. */
@Command(
        name = "bundle",
        description = {
            "Save the logs, configs, metrics, thread dumps and status of all brokers in a ZIP file.",
            "The file contains no secrets and no record keys or values. It does contain the names of topics, groups,"
                    + " users and hosts. Requires the ALTER permission on the cluster. Exits with 1 if anything is"
                    + " missing."
        })
final class BundleCommand implements Callable<Integer> {
    private static final int MAX_TIMEOUT_SECONDS = 600;
    private static final int MAX_CONCURRENT_REQUESTS = 32;

    /** Lets the contacted broker report another broker's timeout before the request itself times out. */
    private static final int GRACE_SECONDS = 5;

    private final Console console;
    private final Clock clock;
    private final List<String> problems = new ArrayList<>();
    private final List<Integer> complete = new ArrayList<>();

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "file",
            description = "File to create. Default: millrace-debug-TIME.zip in the working directory.")
    private Optional<Path> output = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "seconds",
            converter = DurationText.Seconds.class,
            defaultValue = "20",
            description = "How long to wait for each broker. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 20;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    BundleCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
            throw CommandFailure.usage("--timeout must be between 1 and " + MAX_TIMEOUT_SECONDS + " seconds.");
        }
        Instant now = Instant.ofEpochMilli(clock.nowMs()).truncatedTo(ChronoUnit.SECONDS);
        String name = "millrace-debug-" + now.toString().replaceAll("[-:]", "");
        Path file = output.orElse(Path.of(name + ".zip"));
        BundleSource source = new BundleSource(
                node.httpClient().withTimeout(Duration.ofSeconds(timeoutSeconds + GRACE_SECONDS)),
                timeoutSeconds * 1_000L);
        if (change.dryRun()) {
            change.stopIfDryRun("Write the diagnostics of "
                    + DisplayFormat.count(
                            source.cluster().getJsonArray("brokers").size(), "broker") + " to " + file + ".");
        }
        try (BundleArchive archive = new BundleArchive(file, name)) {
            JsonObject cluster = source.cluster();
            archive.add("cluster.json", cluster.encodePrettily());
            List<Integer> brokers = cluster.getJsonArray("brokers").stream()
                    .map(broker -> ((JsonObject) broker).getInteger("id"))
                    .toList();
            console.printErr("Collecting diagnostics from " + DisplayFormat.count(brokers.size(), "broker") + ".");
            collect(source, brokers, archive);
            String coverage = complete.size() + " of " + DisplayFormat.count(brokers.size(), "broker");
            archive.add("summary.txt", summary(now, cluster, coverage));
            String written = file + " (" + DisplayFormat.bytes((double) archive.finish()) + ")";
            if (!problems.isEmpty()) {
                problems.forEach(console::printErr);
                throw CommandFailure.failed(
                        "The bundle is incomplete. Wrote " + written + " with all files of " + coverage + ".");
            }
            console.println("Wrote " + written + " with all files of " + coverage + ".");
            return ExitCode.OK;
        } catch (FreeSpace.ExceededException full) {
            throw CommandFailure.failed(
                    full.getMessage() + " Nothing was written. Use --output, or run the command on another machine.",
                    full);
        }
    }

    private void collect(BundleSource source, List<Integer> brokers, BundleArchive archive)
            throws IOException, InterruptedException, ExecutionException {
        ExecutorService requests = Executors.newFixedThreadPool(MAX_CONCURRENT_REQUESTS);
        try {
            Future<String> alerts = requests.submit(source::alerts);
            Future<String> disks = requests.submit(source::disks);
            CompletionService<BrokerFiles> responses = new ExecutorCompletionService<>(requests);
            brokers.forEach(broker -> responses.submit(() -> source.broker(broker)));
            for (int count = 0; count < brokers.size(); count++) {
                add(responses.take().get(), archive);
            }
            add("alerts.json", alerts, archive);
            add("disks.json", disks, archive);
        } finally {
            requests.shutdownNow();
        }
    }

    private void add(BrokerFiles response, BundleArchive archive) throws IOException {
        if (response.denied()) {
            throw CommandFailure.failed(String.join(" ", response.problems()));
        }
        archive.leaveFree(totalBytes -> response.reservedBytes().getLong(Long.toString(totalBytes), 0L));
        String directory = "broker-" + response.broker() + "/";
        for (String name : response.files().fieldNames()) {
            byte[] compressed = Base64.getDecoder().decode(response.files().getString(name));
            try (InputStream content = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
                archive.add(directory + name.replaceAll("[^\\w.-]", "_"), content);
            }
        }
        if (response.problems().isEmpty()) {
            complete.add(response.broker());
            console.printErr("Collected broker " + response.broker() + ".");
        } else {
            problems.addAll(response.problems());
            archive.add(directory + "MISSING.txt", String.join("\n", response.problems()) + "\n");
        }
    }

    private void add(String name, Future<String> content, BundleArchive archive)
            throws IOException, InterruptedException, ExecutionException {
        try {
            archive.add(name, content.get());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof CommandFailure failure)) {
                throw e;
            }
            problems.add(name + " is missing. " + failure.message());
        }
    }

    private String summary(Instant time, JsonObject cluster, String coverage) {
        List<String> lines = new ArrayList<>(List.of(
                "Debug bundle of cluster " + cluster.getString("cluster_id") + ", collected at " + time
                        + " through broker " + cluster.getInteger("answered_by") + " by Millrace " + BuildVersion.text()
                        + ".",
                (problems.isEmpty() ? "Complete" : "INCOMPLETE") + ": it has all files of " + coverage + "."));
        Optional.ofNullable(cluster.getJsonObject("quorum"))
                .map(quorum -> quorum.getString("message"))
                .ifPresent(lines::add);
        lines.addAll(problems);
        return String.join("\n", lines) + "\n";
    }
}

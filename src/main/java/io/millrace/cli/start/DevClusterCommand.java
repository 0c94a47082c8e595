package io.millrace.cli.start;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.security.keys.PrivateFiles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Starts a local cluster with one process per broker, and stops it on SIGTERM or Ctrl-C. Each broker's output is
 * prefixed with its ID.
 */
@Command(
        name = "dev-cluster",
        description = "Start a local development cluster, by default with three brokers. Press Ctrl-C to stop it.")
public final class DevClusterCommand implements Callable<Integer> {
    private static final int STOP_TIMEOUT_SECONDS = 30;
    private static final int OUTPUT_DRAIN_MS = 1_000;

    private final Console console;
    private final Clock clock;
    private volatile boolean stopping;
    /** Whether a broker exited before it was ready. The others would wait for it forever. */
    private volatile boolean incomplete;
    /** Whether the demo was requested and has not passed yet. */
    private volatile boolean demoPending;

    @Option(names = "--brokers", paramLabel = "count", description = "Number of brokers. Default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--data",
            paramLabel = "dir",
            defaultValue = "data-cluster",
            description = "Parent directory for the brokers' data directories. Default: ${DEFAULT-VALUE}.")
    private Path data = Path.of("data-cluster");

    @Option(
            names = "--port",
            paramLabel = "port",
            defaultValue = "9092",
            description =
                    "Kafka port of the first broker. The other brokers use the next ports. Default: ${DEFAULT-VALUE}.")
    private int port = 9092;

    @Option(
            names = "--cluster-port",
            paramLabel = "port",
            defaultValue = "5701",
            description = "Cluster port of the first broker. The other brokers use the next ports. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int clusterPort = 5701;

    @Option(
            names = "--http-port",
            paramLabel = "port",
            defaultValue = "8080",
            description =
                    "HTTP port of the first broker. The other brokers use the next ports. Default: ${DEFAULT-VALUE}.")
    private int httpPort = 8080;

    @Option(
            names = "--demo",
            description = "Produce records to a new topic, kill its leader, check that every record can be read, and"
                    + " stop the cluster.")
    private boolean demo;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    public DevClusterCommand(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
    }

    /** The CA file with which the brokers authenticate each other, created on the first run. */
    private Path caFile() {
        return data.resolve("cluster-ca.pem");
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (demo && nodes < FailoverDemo.BROKERS) {
            throw CommandFailure.usage("--demo needs at least " + FailoverDemo.BROKERS + " brokers. Omit --brokers.");
        }
        change.stopIfDryRun("Start " + DisplayFormat.count(nodes, "broker") + " from Kafka port " + port
                + ", with their data in " + data + ".");
        demoPending = demo;
        Files.createDirectories(data);
        if (!Files.exists(caFile())) {
            PrivateFiles.write(
                    caFile(),
                    ClusterCaFile.create(Instant.ofEpochMilli(clock.nowMs())).secretPem());
        }
        CountDownLatch ready = new CountDownLatch(nodes);
        List<Process> processes = new ArrayList<>();
        List<Thread> relays = new ArrayList<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(processes, relays), "shutdown"));
        for (int node = 1; node <= nodes; node++) {
            Process process = new ProcessBuilder(commandLine(node))
                    .redirectErrorStream(true)
                    .start();
            processes.add(process);
            int number = node;
            Thread relay = new Thread(() -> relayOutput(number, process, ready), "node-" + node);
            relay.start();
            relays.add(relay);
        }
        ready.await();
        if (incomplete && !stopping) {
            throw CommandFailure.failed(
                    "Stopping the cluster because a broker failed to start. See its output above. If a port is in"
                            + " use, choose other ports with --port, --http-port and --cluster-port.");
        }
        String bootstrap = IntStream.range(0, nodes)
                .mapToObj(index -> "127.0.0.1:" + (port + index))
                .collect(Collectors.joining(","));
        if (processes.stream().allMatch(Process::isAlive)) {
            json.print(
                    console,
                    Map.of("bootstrap_servers", bootstrap),
                    result -> console.println(
                            "Millrace cluster of " + DisplayFormat.count(nodes, "node") + " ready: " + bootstrap));
            console.flush();
        }
        if (demo && !stopping) {
            new FailoverDemo(json.messages(console), bootstrap, "demo-" + clock.nowMs()).run(processes);
            demoPending = false;
            return ExitCode.OK; // The shutdown hook stops the brokers.
        }
        for (Process process : processes) {
            process.waitFor();
        }
        return ExitCode.FAILED; // Ctrl-C exits from the shutdown hook, so here all brokers exited on their own.
    }

    private List<String> commandLine(int node) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String addresses = IntStream.range(0, nodes)
                .mapToObj(index -> "127.0.0.1:" + (clusterPort + index))
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(java));
        command.addAll(ManagementFactory.getRuntimeMXBean()
                .getInputArguments()); // Inherit the heap size and other JVM options.
        command.removeIf(option -> option.startsWith("-D" + StartRequest.DEFAULT_FILE_PROPERTY + "="));
        command.addAll(program(System.getProperty("java.class.path")));
        command.addAll(List.of(
                "start",
                "--dev",
                "--node-id",
                Integer.toString(node),
                "--cluster",
                addresses,
                "--data",
                data.resolve("node-" + node).toString(),
                "--set",
                "cluster.ca=" + caFile(),
                "--set",
                "cluster.listen=127.0.0.1:" + (clusterPort + node - 1),
                "--set",
                "listeners=PLAINTEXT://127.0.0.1:" + (port + node - 1),
                "--set",
                "http.port=" + (httpPort + node - 1),
                "--set",
                "default.replication.factor=" + Math.min(3, nodes)));
        return command;
    }

    /** The fat jar's manifest opens the JDK packages that Hazelcast accesses. A plain class path runs without them. */
    private static List<String> program(String classPath) {
        boolean fatJar = classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
        return fatJar ? List.of("-jar", classPath) : List.of("-cp", classPath, "io.millrace.Main");
    }

    private void relayOutput(int node, Process process, CountDownLatch ready) {
        boolean counted = false;
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!demo || !counted || line.contains("ERROR")) { // The logs of a failover would bury its result.
                    console.printErr("broker " + node + "| " + line.replace("\t", "    "));
                }
                if (!counted && line.contains(" ready in ")) {
                    counted = true;
                    ready.countDown();
                }
            }
        } catch (IOException closed) {
            console.printErr("broker " + node + "| (output closed: "
                    + EmbeddedMessage.asClause(ClientErrors.reason(closed)) + ")");
        }
        if (!counted) {
            incomplete = true;
            while (ready.getCount() > 0) {
                ready.countDown();
            }
        }
    }

    private void stop(List<Process> processes, List<Thread> relays) {
        int exitCode = incomplete || demoPending ? ExitCode.FAILED : ExitCode.OK;
        stopping = true;
        processes.forEach(process -> process.toHandle().destroy()); // Process.destroy would close the output streams.
        for (Process process : processes) {
            try {
                if (!process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException interrupted) {
                process.destroyForcibly();
            }
        }
        relays.forEach(DevClusterCommand::awaitOutputDrained);
        // After a signal the JVM would exit with 128 + the signal number, but a requested clean shutdown is a success.
        Runtime.getRuntime().halt(exitCode);
    }

    private static void awaitOutputDrained(Thread relayOutput) {
        try {
            relayOutput.join(OUTPUT_DRAIN_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

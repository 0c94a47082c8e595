package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.ReferenceKafka;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The running brokers of one column of the table: Kafka, or one build of Millrace. Immutable. */
record Cluster(
        String name,
        String bootstrap,
        List<URI> http,
        Path home,
        Map<String, String> topicConfigs,
        List<ChildProcess> brokers)
        implements AutoCloseable {
    /** The options of Kafka's start script. */
    private static final List<String> KAFKA_JVM_OPTIONS = List.of(
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent");

    /**
     * Installs {@code jar} in a new directory and creates its CDS archive. A jar in a source tree or an installation keeps that one's launcher,
     * and an installation that has an archive is used as it is.
     *
     * @return the launcher, which chooses the JVM and its options
     */
    static Path install(Path jar, Path parent) throws IOException, InterruptedException {
        Path beside = jar.toAbsolutePath().resolveSibling("../bin").normalize();
        if (jar.toAbsolutePath().endsWith("lib/millrace.jar")) {
            try (var archives = Files.newDirectoryStream(beside.resolveSibling("lib"), "millrace-*.jsa")) {
                if (archives.iterator().hasNext()) {
                    return beside.resolve("millrace");
                }
            }
        }
        Path home = Files.createTempDirectory(parent, "installation");
        Path scripts = Files.exists(beside.resolve("millrace")) ? beside : Path.of("bin");
        Path bin = Files.createDirectories(home.resolve("bin"));
        for (String script : List.of("millrace", "share-classes")) {
            Files.copy(scripts.resolve(script), bin.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.copy(jar, Files.createDirectories(home.resolve("lib")).resolve("millrace.jar"));
        Disk.run(bin.resolve("millrace").toString(), "--create-archive");
        return bin.resolve("millrace");
    }

    /**
     * Starts Millrace with its data in {@code home}.
     *
     * @param prefix the command in front of each broker's own
     */
    static Cluster millrace(String name, Path script, Path home, Options options, List<String> prefix)
            throws IOException, InterruptedException {
        FatJarCluster layout = new FatJarCluster(home, options.nodes(), options.settings());
        List<ChildProcess> brokers = new ArrayList<>();
        for (int nodeId = 1; nodeId <= options.nodes(); nodeId++) {
            List<String> command = new ArrayList<>(prefix);
            command.add(script.toString());
            command.addAll(List.of(layout.node(nodeId).startArguments()));
            brokers.add(ChildProcess.start(name + " " + nodeId, command, home, Map.of()));
        }
        for (ChildProcess broker : brokers) {
            broker.awaitLine(line -> line.contains(" ready in "), Await.PATIENCE);
        }
        List<URI> http = IntStream.rangeClosed(1, options.nodes())
                .mapToObj(nodeId -> URI.create(layout.node(nodeId).http()))
                .toList();
        return new Cluster(name, layout.bootstrap(), http, home, Map.of(), brokers);
    }

    /** Starts Kafka with its default settings. Each broker is also a controller. */
    static Cluster kafka(String java, Path home, int nodes, List<String> prefix)
            throws IOException, InterruptedException {
        List<String> jvm = new ArrayList<>(prefix);
        jvm.add(java);
        jvm.addAll(KAFKA_JVM_OPTIONS);
        List<String> listeners = addresses(nodes);
        List<String> controllers = addresses(nodes);
        String voters = IntStream.range(0, nodes)
                .mapToObj(index -> (index + 1) + "@" + controllers.get(index))
                .collect(Collectors.joining(","));
        List<ReferenceKafka> brokers = new ArrayList<>();
        for (int index = 0; index < nodes; index++) {
            String listener = "PLAINTEXT://" + listeners.get(index);
            ReferenceKafka broker = new ReferenceKafka(
                    Files.createDirectories(home.resolve("node-" + (index + 1))),
                    Map.of(
                            "node.id",
                            Integer.toString(index + 1),
                            "controller.quorum.voters",
                            voters,
                            "listeners",
                            listener + ",CONTROLLER://" + controllers.get(index),
                            "advertised.listeners",
                            listener,
                            // Otherwise the files of a deleted topic are removed during a later row.
                            "log.segment.delete.delay.ms",
                            "100",
                            "share.coordinator.state.topic.replication.factor",
                            Integer.toString(Math.min(3, nodes)),
                            "share.coordinator.state.topic.min.isr",
                            "1"));
            broker.launch(jvm);
            brokers.add(broker);
        }
        String bootstrap = String.join(",", listeners);
        ReferenceKafka.awaitBrokers(bootstrap, nodes);
        return new Cluster(
                "Kafka",
                bootstrap,
                List.of(),
                home,
                Map.of(),
                brokers.stream().map(ReferenceKafka::process).toList());
    }

    /** Returns the same brokers as a column whose topics Kafka fsyncs before each acknowledgment. */
    Cluster withFsync() {
        return new Cluster(name + " with fsync", bootstrap, http, home, Map.of("flush.messages", "1"), brokers);
    }

    long residentBytes() throws IOException {
        long bytes = 0;
        for (ChildProcess broker : brokers) {
            bytes += Disk.kernelCounterBytes(Path.of("/proc/" + broker.pid() + "/status"), "VmRSS");
        }
        return bytes;
    }

    private static List<String> addresses(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> "127.0.0.1:" + FreePorts.next())
                .toList();
    }

    /** Returns the path of the brokers' {@code java} program. */
    String java() {
        return info(brokers.get(0)).command().orElseThrow();
    }

    /** Returns the user and system time that all brokers have used so far. */
    Duration cpuTime() {
        return brokers.stream()
                .map(broker -> info(broker).totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static ProcessHandle.Info info(ChildProcess broker) {
        return ProcessHandle.of(broker.pid())
                .orElseThrow(() -> new IllegalStateException("a broker has exited\n" + broker.story()))
                .info();
    }

    /** Stops the brokers and deletes their data. */
    @Override
    public void close() {
        brokers.forEach(ChildProcess::close);
        try {
            Disk.run("rm", "-rf", home.toString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the clusters that are compared: Kafka if it is wanted, and then each build of Millrace. Confined to one thread. */
final class Servers {
    private static final String KAFKA = "Kafka";

    private final Options options;
    private final Disk disk;
    private final List<String> names = new ArrayList<>();
    private final List<Path> launchers = new ArrayList<>();
    private final String java;

    Servers(Options options, Disk disk) throws IOException, InterruptedException {
        this.options = options;
        this.disk = disk;
        if (options.withKafka()) {
            names.add(KAFKA);
        }
        for (Path jar : options.jars()) {
            names.add(options.jars().size() == 1 ? "Millrace" : jar.toString());
            launchers.add(Cluster.install(jar, disk.directory()));
        }
        // Kafka gets the JVM that the launcher chooses.
        try (Cluster first = start(names.size() - launchers.size())) {
            java = first.java();
        }
    }

    List<String> names() {
        return List.copyOf(names);
    }

    /** Starts new brokers, without data, for the name at {@code index}. */
    Cluster start(int index) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(disk.directory(), "cluster");
        int build = index - (names.size() - launchers.size());
        return build < 0
                ? Cluster.kafka(java, home, options.nodes(), disk.commandPrefix(home))
                : Cluster.millrace(names.get(index), launchers.get(build), home, options, disk.commandPrefix(home));
    }

    String javaVersion() throws IOException, InterruptedException {
        try (ChildProcess process = ChildProcess.start("java", List.of(java, "--version"))) {
            return process.awaitLine(line -> true, Await.PATIENCE);
        }
    }
}

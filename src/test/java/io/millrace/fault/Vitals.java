package io.millrace.fault;

import io.millrace.fault.history.Growth;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.ResidentMemory;
import io.millrace.testkit.ResourceUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** What each node takes of its machine, watched while nothing is wrong and the load is steady. Owned by one thread. */
final class Vitals {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final double MEGABYTE = 1 << 20;

    /** The metadata log grows by this much between two snapshots, which can take longer than the whole check. */
    private static final int METADATA_LOG_CYCLE_KB = 1_024;

    /** Topics whose logs would grow for ever if nobody compacted them. */
    private static final List<String> INTERNAL =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas");

    private final FaultCluster cluster;
    private final Map<String, Growth> growths = new TreeMap<>();

    Vitals(FaultCluster cluster) {
        this.cluster = cluster;
    }

    /** Looks for so long, or until it is enough, and returns what goes on growing. */
    List<String> watch(Duration time, BooleanSupplier enough) throws IOException {
        long endMs = WatchedLoad.nowMs() + time.toMillis();
        while (WatchedLoad.nowMs() < endMs && !enough.getAsBoolean()) {
            for (int node : cluster.nodeIds()) {
                sample(node, cluster.node(node));
            }
            Await.passing(INTERVAL);
        }
        growths.values().forEach(System.out::println);
        return growths.values().stream()
                .filter(Growth::goesOn)
                .map(growth -> "GROWS: " + growth)
                .toList();
    }

    private void sample(int id, FatJarNode node) throws IOException {
        long pid = node.process().pid();
        ResourceUse.collectGarbage(pid, "GC.run"); // What is left is needed; what is not may lie there for hours.
        long residentBytes = ResidentMemory.bytesOf(pid);
        note(id, "threads", 5, ResourceUse.threads(pid));
        note(id, "open files beside records", 20, filesBesideRecords(pid));
        String figures = new HttpProbe(node.http()).get("/metrics").body();
        double codeBytes = ResourceUse.metric(figures, "jvm_memory_bytes_used\\{area=\"nonheap\"\\}");
        note(id, "classes and code MB", 10, codeBytes / MEGABYTE);
        note(id, "other resident MB", 10, (residentBytes - codeBytes) / MEGABYTE);
        note(id, "heap MB", 10, ResourceUse.metric(figures, "jvm_memory_bytes_used\\{area=\"heap\"\\}") / MEGABYTE);
        note(
                id,
                "direct MB",
                5,
                ResourceUse.metric(figures, "jvm_buffer_pool_used_bytes\\{pool=\"direct\"\\}") / MEGABYTE);
        note(
                id,
                "journal KB",
                METADATA_LOG_CYCLE_KB,
                Files.size(node.logDir().resolve("millrace-metadata.journal")) / 1024.0);
        for (String topic : INTERNAL) {
            long sizeBytes = 0;
            for (Path logDir : cluster.logDirs(id)) {
                sizeBytes += ResourceUse.topicBytes(logDir, topic);
            }
            note(id, topic + " MB", 5, sizeBytes / MEGABYTE);
        }
    }

    private void note(int node, String what, double least, double value) {
        String name = "node " + node + ": " + what;
        growths.computeIfAbsent(name, none -> new Growth(name, least)).add(value);
    }

    /** Each full segment of a topic that keeps everything is a file more. */
    private static double filesBesideRecords(long pid) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return (double) open.filter(file -> !isOfRecords(file)).count();
        }
    }

    private static boolean isOfRecords(Path file) {
        try {
            return Files.readSymbolicLink(file).toString().endsWith(".log");
        } catch (IOException closed) {
            return true; // Meanwhile.
        }
    }
}

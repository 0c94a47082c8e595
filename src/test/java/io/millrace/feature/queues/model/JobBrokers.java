package io.millrace.feature.queues.model;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.SmallInternalTopics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The broker processes that all queues share. Thread-safe, except that one thread starts, restarts and closes them. */
final class JobBrokers implements AutoCloseable {
    private static final Map<String, String> CONFIGS = SmallInternalTopics.and(Map.of(
            "auto.leader.rebalance.enable",
            "false",
            "log.cleaner.backoff.ms",
            "300",
            "group.share.min.record.lock.duration.ms",
            "1000",
            "group.share.max.partition.max.record.locks",
            "10000",
            "share.coordinator.snapshot.update.records.per.snapshot",
            "20"));

    private final FatJarCluster cluster;
    private final List<Integer> ids;
    private final List<HttpProbe> probes;
    private final List<String> errors = new ArrayList<>();
    private final AtomicInteger era = new AtomicInteger();

    JobBrokers(Path home, int count) throws IOException, InterruptedException {
        cluster = new FatJarCluster(home, count, CONFIGS);
        ids = IntStream.rangeClosed(1, count).boxed().toList();
        probes = ids.stream()
                .map(id -> HttpProbe.unvalidated(cluster.node(id).http()))
                .toList();
    }

    void start() throws IOException, InterruptedException {
        start(ids);
    }

    private void start(List<Integer> stopped) throws IOException, InterruptedException {
        cluster.start(stopped.stream().mapToInt(id -> id).toArray());
        for (int id : ids) {
            Await.until(
                    "broker " + id + " lists all brokers",
                    () -> FatJarCluster.toldBy(cluster.node(id), List.of())
                                    .brokers()
                                    .size()
                            == ids.size());
        }
    }

    /** Stops or kills one broker or all, starts them again, and returns a description of that. */
    String restart(Random random) throws IOException, InterruptedException {
        boolean kill = random.nextInt(3) > 0;
        List<Integer> chosen = kill && random.nextInt(4) == 0 ? ids : List.of(ids.get(random.nextInt(ids.size())));
        era.incrementAndGet();
        for (int id : chosen) {
            FatJarNode node = cluster.node(id);
            if (!node.isRunning()) {
                errors.add("broker " + id + " has exited");
            } else if (kill) {
                node.kill();
            } else {
                node.terminate(Await.PATIENCE.multipliedBy(2));
            }
            saveLog(node);
        }
        start(chosen);
        era.incrementAndGet();
        return (kill ? "killed " : "stopped ") + chosen;
    }

    private void saveLog(FatJarNode node) throws IOException {
        String log = node.story() + "\n";
        log.lines().filter(line -> line.contains(" ERROR ")).forEach(errors::add);
        Files.writeString(
                node.logDir().resolveSibling("broker.log"), log, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns a number that is odd during a restart, and different after it. */
    int era() {
        return era.get();
    }

    List<HttpProbe> probes() {
        return probes;
    }

    String bootstrap() {
        return cluster.bootstrap();
    }

    /** Returns the ERROR lines of the processes that have ended. */
    List<String> errors() {
        return errors;
    }

    @Override
    public void close() throws IOException {
        try (cluster) {
            for (int id : ids) {
                if (cluster.node(id).isRunning()) {
                    saveLog(cluster.node(id));
                }
            }
        }
    }
}

package io.millrace.fault;

import io.millrace.fault.power.VolatileDisk;
import io.millrace.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Faults of the disk of one node. Stateless. */
final class DiskFaults {
    private static final Duration SLOW_PULSE = Duration.ofMillis(150);
    private static final Duration BRIEFLY = Duration.ofSeconds(3);
    private static final Duration LATE_FORCE = Duration.ofSeconds(5);
    private static final int ONE_WRITE_IN = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** What a node says that cuts its log in order to copy again what was behind. */
    private static final Pattern MENDED = Pattern.compile("where the corruption begins|to fetch them again");

    private static final Duration NEVER = Duration.ofDays(1);

    private DiskFaults() {}

    /** The disk of a node has no room for a while. */
    static Fault fullDisk(Duration lasts) {
        return new Fault("disk full " + lasts.toSeconds() + " s", lasts, Duration.ofSeconds(30), (cluster, random) -> {
            VolatileDisk disk = cluster.disk(anyNode(cluster, random));
            disk.fillUp();
            return disk::makeRoom;
        });
    }

    /** A disk of a node stops again and again for a moment, and everything that is written to it waits. */
    static Fault slowDisk(Duration lasts) {
        Duration silenceMax = Duration.ofSeconds(10);
        return new Fault("slow disk " + lasts.toSeconds() + " s", Duration.ZERO, silenceMax, (cluster, random) -> {
            VolatileDisk disk = cluster.disk(anyNode(cluster, random));
            long endMs = WatchedLoad.nowMs() + lasts.toMillis();
            while (WatchedLoad.nowMs() < endMs) {
                disk.freeze();
                Await.passing(SLOW_PULSE);
                disk.thaw();
                Await.passing(SLOW_PULSE);
            }
            return () -> {};
        });
    }

    /** The disk of a node takes seconds to say that something is on it. */
    static Fault lateForces(Duration lasts) {
        return new Fault(
                "forces of %s s for %s s".formatted(LATE_FORCE.toSeconds(), lasts.toSeconds()),
                lasts,
                Duration.ofSeconds(30),
                (cluster, random) -> {
                    VolatileDisk disk = cluster.disk(anyNode(cluster, random));
                    disk.slowDown(LATE_FORCE);
                    return () -> disk.slowDown(Duration.ZERO);
                });
    }

    /** The disk of a node says of nothing any more that it is there, and does not fail either. */
    static Fault hangingDisk(Duration lasts) {
        return new Fault(
                "disk hangs for " + lasts.toSeconds() + " s", lasts, Duration.ofSeconds(20), (cluster, random) -> {
                    VolatileDisk disk = cluster.disk(ProcessFaults.anyLeader(cluster, random));
                    disk.slowDown(NEVER);
                    return () -> disk.slowDown(Duration.ZERO);
                });
    }

    /** The disk of a node fails now and then; file systems may refuse every write after that, until somebody mounts them again. */
    static Fault failingWrites(Duration lasts) {
        return new Fault(
                "one write in %s fails, %s s".formatted(ONE_WRITE_IN, lasts.toSeconds()),
                lasts,
                Duration.ofSeconds(30),
                (cluster, random) -> {
                    int node = anyNode(cluster, random);
                    cluster.disk(node).failOneWriteIn(ONE_WRITE_IN);
                    return () -> replaceDisk(cluster, node);
                });
    }

    /** The disk of a node dies, and the node goes on without it. */
    static Fault deadDisk(Duration lasts) {
        return new Fault("dead disk " + lasts.toSeconds() + " s", lasts, Duration.ofSeconds(30), (cluster, random) -> {
            int node = anyNode(cluster, random);
            cluster.disk(node).cutPower(random.nextInt());
            return () -> replaceDisk(cluster, node);
        });
    }

    private static void replaceDisk(FaultCluster cluster, int node) throws Exception {
        cluster.node(node).kill();
        cluster.disk(node).restorePower();
        cluster.start(node);
    }

    /** Somebody moves the directory of a running node away, and back after a while. */
    static Fault vanishedDirectory(Duration lasts) {
        return new Fault(
                "log directory gone " + lasts.toSeconds() + " s", lasts, Duration.ofSeconds(30), (cluster, random) -> {
                    int node = anyNode(cluster, random);
                    Path directory = cluster.node(node).logDir();
                    Path away = directory.resolveSibling("away");
                    Files.move(directory, away);
                    return () -> {
                        cluster.node(node).kill();
                        boolean recreated = Files.exists(directory);
                        if (recreated) {
                            Files.move(directory, directory.resolveSibling("recreated-" + WatchedLoad.nowMs()));
                        }
                        Files.move(away, directory);
                        cluster.start(node);
                        if (recreated) {
                            throw new AssertionError("broker " + node + " recreated the missing " + directory);
                        }
                    };
                });
    }

    /** A node comes back from a clean stop without one of its older segments. */
    static Fault lostSegment() {
        return damaged("segment deleted", (segment, random) -> Files.delete(segment));
    }

    /** A leader is killed when another replica has just lost one of its older segments, and may be the next leader. */
    static Fault lostSegmentOfNextLeader() {
        Duration silenceMax = Duration.ofSeconds(15);
        return new Fault("segment deleted, kill -9 leader", BRIEFLY, silenceMax, (cluster, random) -> {
            int partition = random.nextInt(cluster.partitions());
            String name = FaultCluster.TOPIC + "-" + partition;
            int leader = cluster.leaderOf(partition);
            List<Integer> others = cluster.replicasOf(new TopicPartition(FaultCluster.TOPIC, partition)).stream()
                    .filter(node -> node != leader)
                    .toList();
            int holed = others.get(random.nextInt(others.size()));
            Path directory = cluster.replica(holed, name);
            Await.until(
                    "there is an older segment",
                    PATIENCE,
                    () -> !sealedSegments(directory).isEmpty());
            List<Path> sealed = sealedSegments(directory);
            long mendedBefore = mended(cluster, holed, name);
            Files.delete(sealed.get(random.nextInt(sealed.size())));
            cluster.node(leader).kill();
            return () -> {
                cluster.start(leader);
                Await.until(
                        "the damage is found", PATIENCE, () -> mended(cluster, holed, name), now -> now > mendedBefore);
            };
        });
    }

    /** A node comes back from a clean stop with a bit turned over in one of its older segments, and finds it. */
    static Fault flippedBit() {
        return damaged("bit flipped", (segment, random) -> FlippedBits.flip(segment, 0, Files.size(segment), random));
    }

    private interface Damage {
        void doTo(Path segment, RandomGenerator random) throws IOException;
    }

    private static Fault damaged(String name, Damage damage) {
        return new Fault(name, Duration.ZERO, Duration.ofSeconds(10), (cluster, random) -> {
            TopicPartition chosen = new TopicPartition(FaultCluster.TOPIC, random.nextInt(cluster.partitions()));
            int node = cluster.replicasOf(chosen).get(random.nextInt(cluster.replicas()));
            String partition = chosen.toString();
            Path directory = cluster.replica(node, partition);
            Await.until(
                    "there is an older segment",
                    PATIENCE,
                    () -> !sealedSegments(directory).isEmpty());
            if (cluster.node(node).terminate(PATIENCE) != 0) {
                throw new AssertionError("node " + node + " did not stop cleanly");
            }
            List<Path> sealed = sealedSegments(directory);
            damage.doTo(sealed.get(random.nextInt(sealed.size())), random);
            return () -> {
                cluster.start(node);
                Await.until(
                        "the damage is found", PATIENCE, () -> mended(cluster, node, partition), times -> times > 0);
            };
        });
    }

    /** How often a node said since its start that it copies again what was damaged. */
    private static long mended(FaultCluster cluster, int node, String partition) {
        return cluster.node(node)
                .story()
                .lines()
                .filter(line -> line.contains(partition) && MENDED.matcher(line).find())
                .count();
    }

    private static List<Path> sealedSegments(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> segments = files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
            return segments.subList(0, Math.max(segments.size() - 1, 0));
        }
    }

    private static int anyNode(FaultCluster cluster, RandomGenerator random) {
        return 1 + random.nextInt(cluster.size());
    }
}

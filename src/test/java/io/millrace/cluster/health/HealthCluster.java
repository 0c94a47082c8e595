package io.millrace.cluster.health;

import io.millrace.cluster.health.DemotionPolicy.Verdict;
import io.millrace.common.file.FileWrites.Write;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Brokers that measure their disks and exchange reports in simulated time. */
final class HealthCluster {
    IntToLongFunction fsyncMs = broker -> 2;
    BiPredicate<Integer, Integer> cut = (one, other) -> false;
    /** Messages from one broker to the other are lost, and those in the opposite direction arrive. */
    BiPredicate<Integer, Integer> oneWay = (from, to) -> false;

    BiPredicate<Integer, Integer> unfetchable = (follower, leader) -> false;
    Set<Integer> fenced = Set.of();
    Set<Integer> frozen = Set.of();
    Set<Integer> hungWrites = Set.of();
    boolean writing = true;
    int checks;

    private final TreeMap<Integer, Broker> brokers = new TreeMap<>();
    private long nowMs;

    private final class Broker {
        final int id;
        final PeerReports peers;
        final DemotionPolicy policy;
        final DiskProbe disk;
        final Write write = new Write(Path.of("segment"));
        Promise<Long> fsync = Promise.promise();
        long fsyncStartMs;
        HealthReport report;

        Broker(int id) {
            this.id = id;
            peers = new PeerReports(id);
            policy = new DemotionPolicy(id, follower -> writing);
            disk = new DiskProbe(
                    "/data" + id,
                    () -> {
                        fsync = Promise.promise();
                        fsyncStartMs = nowMs;
                        return fsync.future();
                    },
                    () -> hungWrites.contains(id) ? List.of(write) : List.of(new Write(Path.of("brief"))),
                    100);
            report = new HealthReport(id, 0, HealthReport.NO_BROKER, Optional.empty(), Map.of());
        }

        private Set<Integer> others(IntPredicate matches) {
            return brokers.keySet().stream()
                    .filter(other -> other != id && matches.test(other))
                    .collect(Collectors.toSet());
        }

        List<Verdict> tick() {
            long durationMs = fsyncMs.applyAsLong(id);
            if (nowMs - fsyncStartMs >= durationMs) {
                fsync.tryComplete(durationMs);
            }
            peers.tick(
                    others(other -> !fenced.contains(other)),
                    others(fenced::contains),
                    others(other -> unfetchable.test(id, other)));
            report = new HealthReport(
                    id,
                    0,
                    HealthReport.NO_BROKER,
                    disk.tick(durationMs >= 100 || hungWrites.contains(id) || peers.anyDiskIsSlow()),
                    peers.silentMs());
            for (int other : peers.startChecks(report.disk().isPresent())) {
                checks++;
                if (!frozen.contains(other)
                        && !cut.test(id, other)
                        && !cut.test(other, id)
                        && !oneWay.test(id, other)) {
                    Broker peer = Objects.requireNonNull(brokers.get(other));
                    peer.peers.onRequest(report);
                    if (!oneWay.test(other, id)) {
                        peers.onResponse(peer.report);
                    }
                }
            }
            List<Verdict> verdicts =
                    policy.tick(report, peers.fresh(), brokers.keySet(), () -> List.copyOf(brokers.keySet()), 2_000);
            return fenced.contains(id) ? List.of() : verdicts;
        }
    }

    HealthCluster(int size) {
        IntStream.rangeClosed(1, size).forEach(id -> brokers.put(id, new Broker(id)));
    }

    /** Returns the brokers that expect their own demotion. */
    List<Integer> expecting() {
        return brokers.values().stream()
                .filter(broker -> broker.policy.expectedOwnDemotion(2_000).isPresent())
                .map(broker -> broker.id)
                .toList();
    }

    PeerReports reportsAt(int broker) {
        return Objects.requireNonNull(brokers.get(broker)).peers;
    }

    /** Returns all verdicts of all brokers in that time. */
    List<Verdict> runFor(long ms) {
        List<Verdict> verdicts = new ArrayList<>();
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += PeerReports.TICK_MS) {
            brokers.values().stream()
                    .filter(broker -> !frozen.contains(broker.id))
                    .forEach(broker -> verdicts.addAll(broker.tick()));
        }
        return verdicts;
    }
}

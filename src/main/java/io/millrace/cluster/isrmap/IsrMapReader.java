package io.millrace.cluster.isrmap;

import io.millrace.common.Clock;
import io.millrace.common.TopicId;
import io.millrace.metadata.broker.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Reads the reports of the current members from the local copy of the map. It polls, because Hazelcast sends no event
 * for entries that arrive by its own repair or by a merge.
 *
 * <p>Polled by one task at a time; reports can be read on any thread. Bounded by one report per member.
 */
public final class IsrMapReader implements IsrMap {
    /** The time between two calls of {@link #poll}. */
    public static final long POLL_MS = 1_000;

    private final SharedMap map;
    private final Membership membership;
    private final Clock clock;
    private final Map<Integer, ReportTracker> trackers = new ConcurrentHashMap<>();

    public IsrMapReader(SharedMap map, Membership membership, Clock clock) {
        this.map = map;
        this.membership = membership;
        this.clock = clock;
    }

    /** Takes in new reports, and drops those of processes that are no longer members. */
    public void poll() {
        Map<Integer, UUID> members = membership.members();
        trackers.entrySet().removeIf(known -> !known.getValue().incarnation().equals(members.get(known.getKey())));
        long nowMs = clock.monotonicMs();
        members.forEach((nodeId, incarnation) -> trackers.computeIfAbsent(
                        nodeId, joined -> new ReportTracker(map, nodeId, incarnation))
                .poll(nowMs));
    }

    @Override
    public Optional<BrokerReport> report(int nodeId, Predicate<TopicId> topics) {
        return read(nodeId, (shard, replicas) -> ShardCodec.decode(shard, topics, replicas::add));
    }

    @Override
    public Optional<BrokerReport> summary(int nodeId) {
        return read(nodeId, (shard, replicas) -> {});
    }

    @Override
    public Optional<BrokerReport> withTraffic(int nodeId) {
        return read(nodeId, (shard, replicas) -> {
            if (ShardCodec.hasTraffic(shard)) {
                ShardCodec.decode(shard, topic -> true, replica -> {
                    if (replica.hasTraffic()) {
                        replicas.add(replica);
                    }
                });
            }
        });
    }

    private Optional<BrokerReport> read(int nodeId, BiConsumer<byte[], List<ReplicaReport>> decoder) {
        return Optional.ofNullable(trackers.get(nodeId))
                .flatMap(ReportTracker::complete)
                .map(report -> {
                    List<ReplicaReport> replicas = new ArrayList<>();
                    report.shards().forEach(shard -> decoder.accept(shard, replicas));
                    long ageMs = clock.monotonicMs() - report.arrival().timeMs();
                    return new BrokerReport(
                            nodeId, ageMs, report.arrival().heartbeat().status(), replicas);
                });
    }

    /** Returns the keys of the shards that this broker's copy of the map has lost. */
    List<String> lostKeys() {
        return trackers.values().stream()
                .flatMap(tracker -> tracker.lostKeys().stream())
                .toList();
    }
}

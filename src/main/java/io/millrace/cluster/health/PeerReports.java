package io.millrace.cluster.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest reports of the other brokers, and how long they have left checks unanswered. Owned by one context. */
public final class PeerReports {
    public static final long TICK_MS = 250;

    /** An older report is not evidence, and a broker that was silent for less is merely busy. */
    static final long FRESH_MS = 3 * TICK_MS;

    private static final long NEVER = Long.MAX_VALUE;

    private final TreeMap<Integer, Peer> peers = new TreeMap<>();
    private long nowMs;
    private int lastChecked;

    private static final class Peer {
        @Nullable
        HealthReport report;

        long reportedAtMs;
        long unansweredSinceMs = NEVER;
        long unfetchableSinceMs = NEVER;
        boolean active;
    }

    public PeerReports(int nodeId) {
        lastChecked = nodeId; // Brokers begin their rounds at different peers.
    }

    /**
     * Advances the time by one tick.
     *
     * @param fenced the running brokers that are fenced, which are checked but left out of this broker's reports
     * @param unfetchable the leaders from which this broker has no way to fetch
     */
    public void tick(Set<Integer> active, Set<Integer> fenced, Set<Integer> unfetchable) {
        nowMs += TICK_MS;
        peers.keySet().removeIf(nodeId -> !active.contains(nodeId) && !fenced.contains(nodeId));
        Stream.concat(active.stream(), fenced.stream()).forEach(nodeId -> {
            Peer peer = peers.computeIfAbsent(nodeId, added -> new Peer());
            peer.active = active.contains(nodeId);
            peer.unfetchableSinceMs = unfetchable.contains(nodeId) ? Math.min(peer.unfetchableSinceMs, nowMs) : NEVER;
        });
    }

    /**
     * Returns the brokers to check now. Normally that is one per tick, so that the cost does not grow with the cluster.
     *
     * @param all whether to check all, which also happens while any broker misses checks
     */
    public List<Integer> startChecks(boolean all) {
        if (peers.isEmpty()) {
            return new ArrayList<>();
        }
        lastChecked = Objects.requireNonNullElse(peers.higherKey(lastChecked), peers.firstKey());
        boolean suspicious = all
                || !silentMs().isEmpty()
                || fresh().stream().anyMatch(report -> !report.silentMs().isEmpty());
        List<Integer> due = new ArrayList<>();
        peers.forEach((nodeId, peer) -> {
            if (suspicious || !peer.active || nodeId == lastChecked) {
                due.add(nodeId);
                peer.unansweredSinceMs = Math.min(peer.unansweredSinceMs, nowMs);
            }
        });
        return due;
    }

    /** Records the report in another broker's check, which does not prove that this broker can reach it. */
    public void onRequest(HealthReport report) {
        Peer peer = peers.get(report.nodeId());
        if (peer != null) {
            peer.report = report;
            peer.reportedAtMs = nowMs;
        }
    }

    /** Records the response to a check. */
    public void onResponse(HealthReport report) {
        onRequest(report);
        Peer peer = peers.get(report.nodeId());
        if (peer != null) {
            peer.unansweredSinceMs = NEVER;
        }
    }

    /** See {@link HealthReport#silentMs}. */
    public Map<Integer, Long> silentMs() {
        Map<Integer, Long> silent = new TreeMap<>();
        peers.forEach((nodeId, peer) -> {
            long forMs = nowMs - Math.min(peer.unansweredSinceMs, peer.unfetchableSinceMs);
            if (peer.active && forMs >= FRESH_MS) {
                silent.put(nodeId, forMs);
            }
        });
        return silent;
    }

    /** Returns the brokers that have left this broker's checks unanswered for that long. */
    public Set<Integer> unansweredFor(long timeoutMs) {
        return peers.entrySet().stream()
                .filter(peer -> nowMs - peer.getValue().unansweredSinceMs >= timeoutMs)
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the brokers that respond neither to this broker nor to any broker that responds to it. Reports do not cover a
     * fenced broker, so it is unreachable until it responds to this one.
     */
    public Set<Integer> unreachable(long timeoutMs) {
        Set<Integer> unanswered = unansweredFor(timeoutMs);
        List<HealthReport> witnesses = peers.entrySet().stream()
                .filter(peer -> !unanswered.contains(peer.getKey()))
                .flatMap(peer -> Stream.ofNullable(peer.getValue().report))
                .toList();
        // The others may have begun their checks later, so half of the timeout counts as agreement.
        return unanswered.stream()
                .filter(nodeId -> !Objects.requireNonNull(peers.get(nodeId)).active
                        || witnesses.stream().allMatch(witness -> witness.silenceOf(nodeId) >= timeoutMs / 2))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Gives these brokers the whole timeout again. After an outage, connections return one by one, and the last is not broken. */
    public void restartSilences(Set<Integer> nodeIds) {
        peers.forEach((nodeId, peer) -> {
            if (nodeIds.contains(nodeId)) {
                peer.unansweredSinceMs = Math.max(peer.unansweredSinceMs, nowMs - FRESH_MS);
            }
        });
    }

    /** Returns the reports that have just arrived. */
    public List<HealthReport> fresh() {
        return peers.values().stream()
                .filter(peer -> peer.active && nowMs - peer.reportedAtMs <= FRESH_MS)
                .flatMap(peer -> Stream.ofNullable(peer.report))
                .toList();
    }

    /** Returns whether another broker needs this one's disks to be measured, for comparison. */
    public boolean anyDiskIsSlow() {
        return fresh().stream().anyMatch(HealthReport::hasSlowDisk);
    }
}

package io.millrace.cluster.hazelcast.failure;

import io.millrace.common.config.FailureDetectionConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides which silent members to suspect, and recognizes the signs of overload that lengthen the timeouts:
 *
 * <ul>
 * <li>a member's heartbeat arrives only after most of the normal timeout;
 * <li>a member that was dropped returns soon without having restarted;
 * <li>this process is paused;
 * <li>elections repeat although no broker has started.
 * </ul>
 *
 * <p>Only time in which this process runs counts as another member's silence. Confined to one thread at a time. Times
 * are monotonic. Bounded by the members, and by those that left in the last half minute.
 */
final class FailureDetector {

    static final long CHECK_INTERVAL_MS = 250;

    /** The default election timeout: a quorum leader that pauses for this long is replaced. */
    private static final long PAUSE_MS = 2_000;

    private static final long MERGE_MS = 5_000;

    private static final int REPEATED_ELECTIONS = 3;
    private static final long ELECTION_GAP_MS = 15_000;

    private final long timeoutMs;
    private final long lateHeartbeatMs;

    /** The longest timeout plus the time that a merge takes. No backoff would have bridged a longer absence. */
    private final long falseSuspicionMs;

    private final TimeoutBackoff backoff = new TimeoutBackoff();
    private final Map<UUID, Peer> members = new HashMap<>();
    private final Map<UUID, Long> departuresMs = new HashMap<>();
    private long lastCheckMs;
    private long term;
    private long lastElectionMs;
    private int consecutiveElections;
    private String lastSign = "";

    private static final class Peer {
        long heartbeat;
        long silentMs;
        boolean suspected;
    }

    FailureDetector(FailureDetectionConfig config, long nowMs) {
        this.timeoutMs = config.failureTimeoutMs();
        this.lateHeartbeatMs = timeoutMs * 3 / 5;
        this.falseSuspicionMs = timeoutMs * TimeoutBackoff.MAX_FACTOR + MERGE_MS;
        this.lastCheckMs = nowMs;
    }

    /** Returns the factor for the heartbeat and election timeouts, as of the last check. */
    int factor() {
        return backoff.factor(lastCheckMs);
    }

    /**
     * Returns whether only the backoff keeps a member from being suspected. A suspect that stays a member, because the
     * oldest member still hears it, does not count.
     */
    boolean isSilent(UUID incarnation) {
        Peer peer = members.get(incarnation);
        return peer != null && !peer.suspected && peer.silentMs >= timeoutMs;
    }

    /** Returns whether a member has been silent since it was suspected. */
    boolean isSuspected(UUID incarnation) {
        Peer peer = members.get(incarnation);
        return peer != null && peer.suspected;
    }

    /** Returns the latest sign of overload, as a sentence fragment. */
    String lastSign() {
        return lastSign;
    }

    /**
     * Returns the members to suspect now. Each is returned once per silence.
     *
     * @param heartbeats for each other member's incarnation, a value that changes with each of its heartbeats
     * @param currentTerm the highest term of the metadata quorum that this broker knows
     */
    List<UUID> check(Map<UUID, Long> heartbeats, long currentTerm, long nowMs) {
        long elapsedMs = nowMs - lastCheckMs;
        lastCheckMs = nowMs;
        if (elapsedMs >= PAUSE_MS) {
            onSign("this broker was paused for " + elapsedMs + " ms");
            elapsedMs = CHECK_INTERVAL_MS;
        }
        trackMembers(heartbeats);
        trackElections(currentTerm);
        List<UUID> suspects = new ArrayList<>();
        for (Map.Entry<UUID, Peer> member : members.entrySet()) {
            if (isOverdue(member.getValue(), heartbeats.getOrDefault(member.getKey(), 0L), elapsedMs)) {
                suspects.add(member.getKey());
            }
        }
        return suspects;
    }

    private boolean isOverdue(Peer peer, long heartbeat, long elapsedMs) {
        if (heartbeat != peer.heartbeat) {
            if (peer.silentMs >= lateHeartbeatMs && peer.silentMs <= falseSuspicionMs) {
                onSign("a broker's heartbeat arrived only after " + peer.silentMs + " ms");
            }
            peer.heartbeat = heartbeat;
            peer.silentMs = 0;
            peer.suspected = false;
            return false;
        }
        peer.silentMs += elapsedMs;
        if (peer.suspected || peer.silentMs < timeoutMs * factor()) {
            return false;
        }
        peer.suspected = true;
        return true;
    }

    private void trackMembers(Map<UUID, Long> current) {
        departuresMs.values().removeIf(leftMs -> lastCheckMs - leftMs > falseSuspicionMs);
        for (UUID known : List.copyOf(members.keySet())) {
            if (!current.containsKey(known)) {
                members.remove(known);
                departuresMs.put(known, lastCheckMs);
            }
        }
        for (UUID incarnation : current.keySet()) {
            if (!members.containsKey(incarnation)) {
                members.put(incarnation, new Peer());
                if (departuresMs.remove(incarnation) != null) {
                    onSign("a broker that was dropped from the cluster had not stopped");
                } else {
                    consecutiveElections = 0; // A rolling restart explains elections.
                }
            }
        }
    }

    private void trackElections(long currentTerm) {
        if (currentTerm > term) {
            consecutiveElections = lastCheckMs - lastElectionMs <= ELECTION_GAP_MS ? consecutiveElections + 1 : 1;
            term = currentTerm;
            lastElectionMs = lastCheckMs;
            if (consecutiveElections >= REPEATED_ELECTIONS) {
                onSign("the metadata quorum held " + consecutiveElections + " elections in a row");
            }
        }
    }

    private void onSign(String sign) {
        lastSign = sign;
        backoff.onSignOfOverload(lastCheckMs);
    }
}

package io.millrace.metadata.quorum;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Check-quorum: tracks which heartbeat each node last acknowledged, so that the leader knows whether a majority still
 * follows it. Owned by the {@link LeaderRole}.
 *
 * <p>It also confirms leadership for snapshot requests, like Raft's ReadIndex. A node with an empty log may have lost
 * entries that it had acknowledged, so it accepts a snapshot only from a leader that a majority, not counting that
 * node, has acknowledged since the request.
 */
final class CheckQuorum {
    private final int nodeId;
    private final Map<Integer, Ack> acks = new HashMap<>();
    private final Map<Integer, PendingRequest> pendingRequests = new TreeMap<>();

    private record Ack(long heartbeat, long atMs) {}

    /** @param since the first heartbeat whose responses count */
    private record PendingRequest(long nonce, long since) {}

    CheckQuorum(int nodeId) {
        this.nodeId = nodeId;
    }

    /** Starts a term whose first entry a majority of these voters has just appended. */
    void startTerm(Set<Integer> voters, long nowMs) {
        pendingRequests.clear();
        acks.clear();
        voters.forEach(voter -> acks.put(voter, new Ack(0, nowMs)));
    }

    void onHeartbeatResponse(int from, long heartbeat, long nowMs) {
        acks.merge(from, new Ack(heartbeat, nowMs), (old, now) -> new Ack(Math.max(old.heartbeat(), heartbeat), nowMs));
    }

    /** Returns whether a majority, including this node, has responded within the timeout. */
    boolean hasQuorum(Set<Integer> voters, long nowMs, long timeoutMs) {
        Set<Integer> fresh = new HashSet<>(Set.of(nodeId));
        acks.forEach((node, ack) -> {
            if (nowMs - ack.atMs() < timeoutMs) {
                fresh.add(node);
            }
        });
        return Majority.isReached(voters, fresh);
    }

    /** Records a snapshot request, and returns whether it is new. */
    boolean addRequest(int from, long nonce, long nextHeartbeat) {
        PendingRequest known = pendingRequests.get(from);
        if (known != null && known.nonce() == nonce) {
            return false;
        }
        pendingRequests.put(from, new PendingRequest(nonce, nextHeartbeat));
        return true;
    }

    /** Removes the requests that can now be served, and returns their nonces by node ID. */
    Map<Integer, Long> takeConfirmed(Set<Integer> voters) {
        Map<Integer, Long> nonces = new TreeMap<>();
        for (Iterator<Map.Entry<Integer, PendingRequest>> all =
                        pendingRequests.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<Integer, PendingRequest> request = all.next();
            Set<Integer> since = new HashSet<>(Set.of(nodeId));
            acks.forEach((node, ack) -> {
                if (ack.heartbeat() >= request.getValue().since() && !node.equals(request.getKey())) {
                    since.add(node);
                }
            });
            if (Majority.isReached(voters, since)) {
                nonces.put(request.getKey(), request.getValue().nonce());
                all.remove();
            }
        }
        return nonces;
    }
}

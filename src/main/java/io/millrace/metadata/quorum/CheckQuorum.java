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
    private final Map<Integer, Answer> answers = new HashMap<>();
    private final Map<Integer, Question> questions = new TreeMap<>();

    private record Answer(long beat, long atMs) {}

    /** @param since the first heartbeat whose responses count */
    private record Question(long nonce, long since) {}

    CheckQuorum(int nodeId) {
        this.nodeId = nodeId;
    }

    /** Starts a term whose first entry a majority of these voters has just appended. */
    void begin(Set<Integer> voters, long nowMs) {
        questions.clear();
        answers.clear();
        voters.forEach(voter -> answers.put(voter, new Answer(0, nowMs)));
    }

    void onFollows(int from, long beat, long nowMs) {
        answers.merge(from, new Answer(beat, nowMs), (old, now) -> new Answer(Math.max(old.beat(), beat), nowMs));
    }

    /** Returns whether a majority, including this node, has responded within the timeout. */
    boolean isFollowedBy(Set<Integer> voters, long nowMs) {
        Set<Integer> fresh = new HashSet<>(Set.of(nodeId));
        answers.forEach((node, answer) -> {
            if (nowMs - answer.atMs() < LeaderTracker.PATIENCE_MS) {
                fresh.add(node);
            }
        });
        return Majority.of(voters, fresh);
    }

    /** Records a snapshot request, and returns whether it is new. */
    boolean isNew(int from, long nonce, long nextBeat) {
        Question known = questions.get(from);
        if (known != null && known.nonce() == nonce) {
            return false;
        }
        questions.put(from, new Question(nonce, nextBeat));
        return true;
    }

    /** Removes the requests that can now be served, and returns their nonces by node ID. */
    Map<Integer, Long> take(Set<Integer> voters) {
        Map<Integer, Long> nonces = new TreeMap<>();
        for (Iterator<Map.Entry<Integer, Question>> all = questions.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Integer, Question> asked = all.next();
            Set<Integer> since = new HashSet<>(Set.of(nodeId));
            answers.forEach((node, answer) -> {
                if (answer.beat() >= asked.getValue().since() && !node.equals(asked.getKey())) {
                    since.add(node);
                }
            });
            if (Majority.of(voters, since)) {
                nonces.put(asked.getKey(), asked.getValue().nonce());
                all.remove();
            }
        }
        return nonces;
    }
}

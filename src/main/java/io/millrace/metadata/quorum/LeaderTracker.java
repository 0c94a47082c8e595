package io.millrace.metadata.quorum;

import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Tracks the current leader and, when there is none, this node's election timer. It affects only liveness, never
 * safety. Owned by the {@link QuorumNode}.
 */
final class LeaderTracker {
    /** The election timeout. It is also the check-quorum timeout, after which a leader without responses steps down. */
    static final long PATIENCE_MS = 2_000;

    /** The delay between successive candidates, so that normally only one starts an election. */
    private static final int TURN_MS = 400;

    private static final int AGAIN_MS = 300;
    private static final int WORD_MS = 600;
    private static final long RESIGNED_MS = 1_500;
    private static final int NOBODY = -1;

    private final RandomGenerator random;
    private int leader = NOBODY;
    /** The last leader that resigned, which will not run again for a while. */
    private int resigned = NOBODY;

    private long leaderTerm;
    private long heardAtMs;
    private boolean silent;
    private long silentSinceMs;
    private long notBeforeMs;

    LeaderTracker(RandomGenerator random) {
        this.random = random;
    }

    /** Records a message from a leader whose term is at least the last term that this node voted in. */
    void hear(int node, long term, long nowMs) {
        leader = node;
        resigned = NOBODY;
        leaderTerm = term;
        heardAtMs = nowMs;
        silent = false;
    }

    boolean isLed(long nowMs) {
        return leader != NOBODY && nowMs - heardAtMs < PATIENCE_MS;
    }

    /** Returns whether this node has a live leader other than the given node. */
    boolean isLedByOtherThan(int node, long nowMs) {
        return isLed(nowMs) && leader != node;
    }

    /** Returns the leader. Valid only while {@link #isLed} is true. */
    int leader() {
        return leader;
    }

    void onMembers(Set<Integer> alive) {
        if (!alive.contains(leader)) {
            leader = NOBODY;
        }
    }

    void onResigned(int from, long term) {
        if (leader == from && term >= leaderTerm) {
            leader = NOBODY;
            resigned = from;
            silent = false;
        }
    }

    /** Returns whether the node has resigned, so that other candidates need not wait for it. */
    boolean hasResigned(int node) {
        return node == resigned;
    }

    /** Clears the backoff, because a node that may have been missing for a majority is now reachable. */
    void onNewcomer() {
        notBeforeMs = 0;
    }

    /** Backs off after voting for another candidate, to give it time to start its term. */
    void onWordGiven(long nowMs) {
        notBeforeMs = nowMs + WORD_MS + random.nextInt(TURN_MS);
    }

    /** Backs off after this node has resigned. */
    void onOwnResignation(long nowMs) {
        leader = NOBODY;
        notBeforeMs = nowMs + RESIGNED_MS;
    }

    /** Backs off for a random time after a failed election step. */
    void onFailure(long nowMs) {
        notBeforeMs = Math.max(notBeforeMs, nowMs + random.nextInt(TURN_MS));
    }

    /** Returns whether the backoff has elapsed. */
    boolean isFree(long nowMs) {
        return nowMs >= notBeforeMs;
    }

    /** Resets the election timer, for example while too few voters are alive for an election. */
    void restart() {
        silent = false;
    }

    /**
     * Lets this node run immediately. Used by a leader that stepped down only because it saw a vote in a higher term.
     */
    void skipTurn(long nowMs) {
        silent = true;
        silentSinceMs = nowMs - (long) TURN_MS * Short.MAX_VALUE;
        notBeforeMs = 0;
    }

    /**
     * Returns whether a node without a leader should start an election now, and if so sets the backoff for the next
     * attempt.
     *
     * @param turn the number of candidates ahead of this node
     */
    boolean takeTurn(int turn, long nowMs) {
        if (!silent) {
            silent = true;
            silentSinceMs = nowMs;
        }
        if (!isFree(nowMs) || nowMs - silentSinceMs < (long) TURN_MS * turn) {
            return false;
        }
        notBeforeMs = nowMs + AGAIN_MS + (long) TURN_MS * turn + random.nextInt(TURN_MS);
        return true;
    }
}

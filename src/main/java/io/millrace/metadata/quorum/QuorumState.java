package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.QuorumRole.Following;
import io.millrace.metadata.quorum.QuorumRole.Leading;

/**
 * The current role of a {@link QuorumNode}, its clock, and what it is waiting for. Owned by that node, whose components
 * drive the transitions. A stalled step is abandoned at a deadline, so progress never depends on a single message.
 */
final class QuorumState {
    private static final long PATIENCE_MS = 1_500;

    private QuorumRole quorumRole = new Following();
    private String obstacle = "the metadata quorum has not elected a leader yet";
    private long nowMs;
    private long deadlineMs;

    long nowMs() {
        return nowMs;
    }

    void passTo(long now) {
        nowMs = now;
    }

    QuorumRole duty() {
        return quorumRole;
    }

    void become(QuorumRole next) {
        quorumRole = next;
        deadlineMs = nowMs + PATIENCE_MS;
    }

    void follow() {
        become(new Following());
    }

    boolean isFollowing() {
        return quorumRole instanceof Following;
    }

    boolean isLeading() {
        return quorumRole instanceof Leading;
    }

    boolean isOverdue() {
        return quorumRole.mayExpire() && nowMs >= deadlineMs;
    }

    /** Records what the node is waiting for, as a sentence fragment; empty if nothing. */
    void waitFor(String why) {
        obstacle = why;
    }

    String obstacle() {
        return obstacle;
    }
}

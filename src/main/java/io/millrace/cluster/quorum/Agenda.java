package io.millrace.cluster.quorum;

import io.millrace.cluster.quorum.Duty.Following;
import io.millrace.cluster.quorum.Duty.Leading;

/**
 * The current role of a {@link QuorumNode}, its clock, and what it is waiting for. Owned by that node, whose components
 * drive the transitions. A stalled step is abandoned at a deadline, so progress never depends on a single message.
 */
final class Agenda {
    private static final long PATIENCE_MS = 1_500;

    private Duty duty = new Following();
    private String obstacle = "the metadata quorum has not elected a leader yet";
    private long nowMs;
    private long deadlineMs;

    long nowMs() {
        return nowMs;
    }

    void passTo(long now) {
        nowMs = now;
    }

    Duty duty() {
        return duty;
    }

    void become(Duty next) {
        duty = next;
        deadlineMs = nowMs + PATIENCE_MS;
    }

    void follow() {
        become(new Following());
    }

    boolean isFollowing() {
        return duty instanceof Following;
    }

    boolean isLeading() {
        return duty instanceof Leading;
    }

    boolean isOverdue() {
        return duty.mayExpire() && nowMs >= deadlineMs;
    }

    /** Records what the node is waiting for, as a sentence fragment; empty if nothing. */
    void waitFor(String why) {
        obstacle = why;
    }

    String obstacle() {
        return obstacle;
    }
}

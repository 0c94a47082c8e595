package io.millrace.metadata.quorum;

import io.millrace.metadata.quorum.QuorumRole.FetchingSnapshot;
import io.millrace.metadata.quorum.QuorumRole.Follower;
import io.millrace.metadata.quorum.QuorumRole.Leader;

/**
 * The current role of a {@link QuorumNode}, its clock, and what it is waiting for. Owned by that node, whose components
 * drive the transitions. A stalled step is abandoned at a deadline, so progress never depends on a single message.
 */
final class QuorumState {
    private static final long ROLE_TIMEOUT_MS = 1_500;

    private QuorumRole quorumRole = new Follower();
    private String waitReason = "the metadata quorum has not elected a leader yet";
    private long nowMs;
    private long deadlineMs;
    private int timeoutFactor = 1;

    void setTimeoutFactor(int factor) {
        timeoutFactor = factor;
    }

    long nowMs() {
        return nowMs;
    }

    void advanceClock(long now) {
        nowMs = now;
    }

    QuorumRole role() {
        return quorumRole;
    }

    void transitionTo(QuorumRole next) {
        quorumRole = next;
        deadlineMs = nowMs + ROLE_TIMEOUT_MS * timeoutFactor;
    }

    /** Gives an election winner more time while chunks of the snapshot that it needs keep arriving. */
    void onSnapshotProgress(EntryId snapshotEnd) {
        if (quorumRole instanceof FetchingSnapshot fetching
                && fetching.won().base().equals(snapshotEnd)) {
            transitionTo(fetching);
        }
    }

    void becomeFollower() {
        transitionTo(new Follower());
    }

    boolean isFollower() {
        return quorumRole instanceof Follower;
    }

    boolean isLeader() {
        return quorumRole instanceof Leader;
    }

    boolean isOverdue() {
        return quorumRole.canTimeOut() && nowMs >= deadlineMs;
    }

    /** Records what the node is waiting for, as a sentence fragment; empty if nothing. */
    void setWaitReason(String why) {
        waitReason = why;
    }

    String waitReason() {
        return waitReason;
    }
}

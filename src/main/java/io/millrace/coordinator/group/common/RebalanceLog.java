package io.millrace.coordinator.group.common;

import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.command.Rebalance;
import io.millrace.coordinator.group.command.RebalanceHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The recent rebalances of one group and their reasons. Soft state, owned by its group. Both the number of rebalances
 * and the reasons per rebalance are bounded, so its size is limited even for an unstable or very large group.
 */
public final class RebalanceLog {
    static final int MAX_REBALANCES = 50;
    static final int MAX_REASONS = 20;

    /** A reason can include a client ID and client-supplied text, each up to 32 KB. */
    private static final int MAX_REASON_CHARS = 400;

    /** Enough for the default alert about repeated rebalances. */
    private static final int KEPT_AFTER_TRIM = 2;

    private static final int REBALANCE_BYTES = 100;

    private final Deque<Rebalance> finished = new ArrayDeque<>(0);
    private final List<String> reasons = new ArrayList<>();
    private @Nullable String failureReason;
    private long startMs;
    private long count;
    private long heapBytes;

    /** Inherits the group's history from before a protocol conversion. */
    public void continueFrom(RebalanceLog before) {
        finished.addAll(before.finished);
        reasons.addAll(before.reasons);
        failureReason = before.failureReason;
        startMs = before.startMs;
        count = before.count;
        heapBytes += before.heapBytes;
    }

    /** Records a reason for rebalancing. The first reason starts the rebalance. */
    public void recordCause(RebalanceCause cause, long nowMs) {
        if (reasons.isEmpty()) {
            startMs = nowMs;
        }
        String text = cause.text().length() <= MAX_REASON_CHARS
                ? cause.text()
                : cause.text().substring(0, MAX_REASON_CHARS) + "...";
        if (reasons.size() < MAX_REASONS) {
            reasons.add(text);
            heapBytes += HeapSizes.of(List.of(text));
        }
        if (failureReason == null && !cause.voluntary()) {
            failureReason = text;
        }
    }

    /** Finishes the rebalance in progress, if any. */
    public void finish(int generationId, int memberCount, long nowMs) {
        if (reasons.isEmpty()) {
            return;
        }
        if (finished.size() == MAX_REBALANCES) {
            dropOldest();
        }
        finished.addLast(new Rebalance(
                generationId,
                reasons,
                Optional.ofNullable(failureReason),
                startMs,
                Math.max(0, nowMs - startMs),
                memberCount));
        reasons.clear();
        failureReason = null;
        count++;
        heapBytes += REBALANCE_BYTES;
    }

    private void dropOldest() {
        heapBytes -= REBALANCE_BYTES + HeapSizes.of(finished.removeFirst().reasons());
    }

    /** Keeps only the latest rebalances. */
    public void trim() {
        while (finished.size() > KEPT_AFTER_TRIM) {
            dropOldest();
        }
    }

    /** Returns whether a rebalance is in progress. */
    public boolean isRebalancing() {
        return !reasons.isEmpty();
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** Returns the finished rebalances, oldest first. */
    public RebalanceHistory.Reply history() {
        return new RebalanceHistory.Reply(List.copyOf(finished), count);
    }
}

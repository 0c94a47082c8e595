package io.millrace.coordinator.group.shared;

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
 * The latest rebalances of one group with their reasons. Soft state, owned by its group; bounded in rebalances and in
 * reasons for each, so that neither an unstable nor a very large group makes it grow.
 */
public final class RebalanceLog {
    static final int MAX_REBALANCES = 50;
    static final int MAX_REASONS = 20;

    /** A reason can quote a client's ID and its own text, each of up to 32 KB. */
    private static final int MAX_REASON_CHARS = 400;

    /** Enough for the default alert about repeated rebalances. */
    private static final int KEPT_WHEN_SHEDDING = 2;

    private static final int REBALANCE_BYTES = 100;

    private final Deque<Rebalance> finished = new ArrayDeque<>(0);
    private final List<String> reasons = new ArrayList<>();
    private @Nullable String trouble;
    private long beganMs;
    private long count;
    private long heapBytes;

    /** Takes over what happened to the group while it had another protocol. */
    public void continueFrom(RebalanceLog before) {
        finished.addAll(before.finished);
        reasons.addAll(before.reasons);
        trouble = before.trouble;
        beganMs = before.beganMs;
        count = before.count;
        heapBytes += before.heapBytes;
    }

    /** Notes why a rebalance is needed; the first reason begins it. */
    public void note(RebalanceCause cause, long nowMs) {
        if (reasons.isEmpty()) {
            beganMs = nowMs;
        }
        String text = cause.text().length() <= MAX_REASON_CHARS
                ? cause.text()
                : cause.text().substring(0, MAX_REASON_CHARS) + "...";
        if (reasons.size() < MAX_REASONS) {
            reasons.add(text);
            heapBytes += HeapSizes.of(List.of(text));
        }
        if (trouble == null && !cause.askedFor()) {
            trouble = text;
        }
    }

    /** Closes the rebalance that is under way, if there is one. */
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
                Optional.ofNullable(trouble),
                beganMs,
                Math.max(0, nowMs - beganMs),
                memberCount));
        reasons.clear();
        trouble = null;
        count++;
        heapBytes += REBALANCE_BYTES;
    }

    private void dropOldest() {
        heapBytes -= REBALANCE_BYTES + HeapSizes.of(finished.removeFirst().reasons());
    }

    /** Keeps only the latest rebalances. */
    public void shed() {
        while (finished.size() > KEPT_WHEN_SHEDDING) {
            dropOldest();
        }
    }

    /** Whether a rebalance has begun and not finished. */
    public boolean isRebalancing() {
        return !reasons.isEmpty();
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** Finished rebalances, oldest first. */
    public RebalanceHistory.Reply history() {
        return new RebalanceHistory.Reply(List.copyOf(finished), count);
    }
}

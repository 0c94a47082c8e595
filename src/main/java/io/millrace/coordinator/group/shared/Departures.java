package io.millrace.coordinator.group.shared;

import io.millrace.coordinator.HeapSizes;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Members that left a consumer group, so that those are known that only came too late to their next poll: a Java client leaves
 * when {@code max.poll.interval.ms} is over, and comes back under the same member id. Soft state, owned by its group.
 */
public final class Departures {
    static final int MAX_REMEMBERED = 1_000;

    /** What a member of the classic protocol says when it leaves for that reason (KIP-800). */
    private static final String POLL_TIMEOUT = "poll timeout has expired";

    private final Set<String> gone = new LinkedHashSet<>();
    private long heapBytes;

    /** Notes that a member leaves, and says so. */
    public RebalanceCause left(String memberId) {
        keepLatest(MAX_REMEMBERED - 1);
        heapBytes += gone.add(memberId) ? sizeOf(memberId) : 0;
        return RebalanceCause.wish("member " + memberId + " left");
    }

    /** What it means that this member joins. */
    public RebalanceCause joined(String memberId) {
        boolean cameBack = gone.remove(memberId);
        heapBytes -= cameBack ? sizeOf(memberId) : 0;
        return cameBack
                ? RebalanceCause.trouble("member " + memberId
                        + " left and rejoined, which typically means that it exceeded max.poll.interval.ms")
                : RebalanceCause.wish("member " + memberId + " joined");
    }

    /** A member of the classic protocol leaves, and may say why. */
    public static RebalanceCause left(String memberId, String reason) {
        String text = "member " + memberId + " left" + (reason.isEmpty() ? "" : " (" + reason + ")");
        return new RebalanceCause(text, !reason.contains(POLL_TIMEOUT));
    }

    /** Forgets all but the members that left last. */
    public void keepLatest(int count) {
        for (Iterator<String> ids = gone.iterator(); gone.size() > count; ids.remove()) {
            heapBytes -= sizeOf(ids.next());
        }
    }

    private static long sizeOf(String memberId) {
        return HeapSizes.MAP_ENTRY + HeapSizes.of(memberId);
    }

    public long heapBytes() {
        return heapBytes;
    }
}

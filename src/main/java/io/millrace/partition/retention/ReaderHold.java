package io.millrace.partition.retention;

import io.millrace.common.Clock;
import io.millrace.common.ReaderId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps retention from overtaking the readers of one partition. The log start offset does not pass an offset that was fetched,
 * committed or looked up within the grace period, but no record waits for longer than {@value #MAX_GRACE_PERIODS} such periods.
 *
 * <p>A lookup of the earliest offset gets one that lasts for a whole grace period, which can be after the log start offset.
 * Otherwise a monitor that asks all the time would use up the delay, and the next consumer to ask would be overtaken at once.
 *
 * <p>Nothing is stored or replicated. Instead, a follower and a new leader assume a reader at the log start offset.
 *
 * <p>Thread-safe because each reader publishes its own position, and retention publishes the result of its latest round. The fetch
 * of a known reader takes no lock and allocates nothing.
 */
public final class ReaderHold {
    static final int MAX_GRACE_PERIODS = 4;

    /** Further readers are anonymous. */
    private static final int MAX_POSITIONS = 64;

    /** Rounds of retention are merged within this fraction of the grace period. */
    private static final int WAITS_PER_GRACE_PERIOD = 16;

    private final long graceMs;
    private final Clock clock;
    private final Map<ReaderId, Position> positions = new ConcurrentHashMap<>(1);
    private final RecentOffsets anonymous;
    private final RecentOffsets lookups;
    private volatile Round latest = new Round(0, List.of());

    private static final class Position {
        private volatile long offset;
        private volatile long seenMs;

        Position(long offset, long seenMs) {
            this.offset = offset;
            this.seenMs = seenMs;
        }
    }

    /** Since when only readers have kept the records before an offset. */
    private record Wait(long endOffset, long sinceMs) {}

    private record Round(long releasedEnd, List<Wait> waits) {}

    public ReaderHold(long graceMs, Clock clock) {
        this.graceMs = graceMs;
        this.clock = clock;
        this.anonymous = new RecentOffsets(graceMs);
        this.lookups = new RecentOffsets(graceMs);
    }

    /**
     * Records that a reader has fetched or committed an offset that the log has. A reader keeps only its latest offset, except for
     * one that it went back to, because that may belong to a second consumer on the same connection.
     */
    public void onRead(ReaderId reader, long offset) {
        if (reader.equals(ReaderId.MONITOR)) {
            return;
        }
        long nowMs = clock.monotonicMs();
        Position known = positions.get(reader);
        if (known != null) {
            if (offset < known.offset) {
                anonymous.add(offset, nowMs);
            }
            known.offset = offset;
            known.seenMs = nowMs;
        } else if (reader.equals(ReaderId.ANONYMOUS) || positions.size() >= MAX_POSITIONS) {
            anonymous.add(offset, nowMs);
        } else {
            positions.put(reader, new Position(offset, nowMs));
        }
    }

    /** Keeps an offset at which a reader may be about to start. Unlike a read, this does not hold back {@link #lookUpEarliest}. */
    public void onLookup(long offset) {
        lookups.add(offset, clock.monotonicMs());
    }

    /** Returns the offset at which a new reader should start, and keeps it. */
    public long lookUpEarliest(long logStartOffset) {
        long offset = earliest(logStartOffset);
        onLookup(offset);
        // A concurrent round may have missed the lookup.
        return Math.max(offset, earliest(logStartOffset));
    }

    /** Clients such as sarama reset a committed offset that is before this one, so it passes a reader only near the limit. */
    private long earliest(long logStartOffset) {
        long nowMs = clock.monotonicMs();
        Round round = latest;
        long unread = Math.min(round.releasedEnd(), lowestRead(nowMs));
        return Math.max(logStartOffset, Math.max(unread, waitedFor(round, MAX_GRACE_PERIODS - 1, nowMs)));
    }

    /**
     * Returns how far a round of retention may advance the log start offset.
     *
     * @param expiredEnd the end of the records that are past the topic's limits
     * @param releasedEnd the end of those of them that no other hold keeps
     * @param isLeader false if the readers are unknown, because they use another replica
     */
    public long release(long logStartOffset, long expiredEnd, long releasedEnd, boolean isLeader) {
        if (graceMs == 0) {
            return Math.max(logStartOffset, releasedEnd);
        }
        long nowMs = clock.monotonicMs();
        List<Wait> waits = new ArrayList<>(latest.waits());
        // The second case follows a raised limit.
        waits.removeIf(wait -> wait.endOffset() <= logStartOffset || wait.endOffset() > expiredEnd);
        if (releasedEnd > (waits.isEmpty() ? logStartOffset : waits.getLast().endOffset())) {
            boolean merges = !waits.isEmpty() && nowMs - waits.getLast().sinceMs() < graceMs / WAITS_PER_GRACE_PERIOD;
            waits.add(new Wait(releasedEnd, merges ? waits.removeLast().sinceMs() : nowMs));
        }
        Round round = new Round(releasedEnd, List.copyOf(waits));
        latest = round;
        positions.values().removeIf(position -> isAbsent(position, nowMs));
        long used = isLeader ? Math.min(lowestRead(nowMs), lookups.lowest(nowMs)) : logStartOffset;
        long overdue = waitedFor(round, MAX_GRACE_PERIODS, nowMs);
        return Math.max(logStartOffset, Math.max(Math.min(releasedEnd, used), overdue));
    }

    private long lowestRead(long nowMs) {
        long lowest = anonymous.lowest(nowMs);
        for (Position position : positions.values()) {
            lowest = isAbsent(position, nowMs) ? lowest : Math.min(lowest, position.offset);
        }
        return lowest;
    }

    private boolean isAbsent(Position position, long nowMs) {
        return nowMs - position.seenMs >= graceMs;
    }

    /** Returns the end of the records that readers have kept for a number of grace periods. */
    private long waitedFor(Round round, int periods, long nowMs) {
        long end = 0;
        for (Wait wait : round.waits()) {
            end = (nowMs - wait.sinceMs()) / periods >= graceMs ? wait.endOffset() : end;
        }
        return Math.min(end, round.releasedEnd());
    }
}

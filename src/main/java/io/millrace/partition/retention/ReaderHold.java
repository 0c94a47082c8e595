package io.millrace.partition.retention;

import io.millrace.common.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps retention from overtaking the readers of one partition. The log start offset does not pass an offset that was fetched,
 * committed or looked up within the grace period, but no record waits for longer than {@value #MAX_GRACE_PERIODS} such periods.
 *
 * <p>A lookup of the earliest offset gets one that lasts for a whole grace period, which can be after the log start offset.
 * Otherwise a monitor that asks all the time would use up the delay, and the next consumer to ask would be overtaken at once.
 *
 * <p>Nothing is stored or replicated. Instead, a follower and a new leader assume a reader at the log start offset.
 *
 * <p>Thread-safe because it is synchronized. A fetch allocates nothing once its reader is known.
 */
public final class ReaderHold {
    /** A reader that cannot be told from others. Each of its offsets is kept, whereas other readers keep only their latest. */
    public static final long ANONYMOUS = 0;

    /** A measurement of lag, which keeps nothing. */
    public static final long MONITOR = -1;

    static final int MAX_GRACE_PERIODS = 4;

    private static final long LOOKUP = -2;

    /** Further readers are anonymous. */
    private static final int MAX_POSITIONS = 64;

    /** Anonymous offsets, and rounds of retention, are merged within this fraction of the grace period. */
    private static final int SLOTS = 16;

    private final long graceMs;
    private final Clock clock;
    private final List<Position> positions = new ArrayList<>(0);
    private final List<Wait> waits = new ArrayList<>(0);
    private long releasedEnd;
    private long earliest;

    private static final class Position {
        private final long reader;
        private final long firstSeenMs;
        private long offset;
        private long seenMs;

        Position(long reader, long offset, long nowMs) {
            this.reader = reader;
            this.firstSeenMs = nowMs;
            this.offset = offset;
            this.seenMs = nowMs;
        }
    }

    /** Since when only readers have kept the records before an offset. */
    private record Wait(long endOffset, long sinceMs) {}

    public ReaderHold(long graceMs, Clock clock) {
        this.graceMs = graceMs;
        this.clock = clock;
    }

    /** Returns the ID of the reader with a name, such as a group or a client's address. It is the same on all brokers. */
    public static long readerId(String name) {
        long hash = 0;
        for (int index = 0; index < name.length(); index++) {
            hash = (hash + name.charAt(index)) * 0x9E3779B97F4A7C15L;
        }
        return hash >>> 1 | 1;
    }

    /** Records that a reader has fetched or committed an offset that the log has. */
    public synchronized void onRead(long reader, long offset) {
        if (reader == MONITOR) {
            return;
        }
        long nowMs = clock.monotonicMs();
        boolean isNamed = reader > ANONYMOUS;
        for (int index = positions.size() - 1; index >= 0; index--) {
            Position known = positions.get(index);
            if (known.reader == reader && (isNamed || nowMs - known.firstSeenMs <= graceMs / SLOTS)) {
                known.offset = isNamed ? offset : Math.min(known.offset, offset);
                known.seenMs = nowMs;
                return;
            }
        }
        if (isNamed && positions.size() >= MAX_POSITIONS) {
            onRead(ANONYMOUS, offset);
        } else {
            forgetAbsentReaders(nowMs);
            positions.add(new Position(reader, offset, nowMs));
        }
    }

    /** Keeps an offset at which a reader may be about to start. Unlike a read, this does not hold back {@link #lookUpEarliest}. */
    public void onLookup(long offset) {
        onRead(LOOKUP, offset);
    }

    /** Returns the offset at which a new reader should start, and keeps it. */
    public synchronized long lookUpEarliest(long logStartOffset) {
        long overdueSoon = waitedFor(MAX_GRACE_PERIODS - 1, clock.monotonicMs());
        long offset = Math.max(logStartOffset, Math.max(earliest, overdueSoon));
        onLookup(offset);
        return offset;
    }

    /**
     * Returns how far a round of retention may advance the log start offset.
     *
     * @param expiredEnd the end of the records that are past the topic's limits
     * @param releasedEnd the end of those of them that no other hold keeps
     * @param isLeader false if the readers are unknown, because they use another replica
     */
    public synchronized long release(long logStartOffset, long expiredEnd, long releasedEnd, boolean isLeader) {
        long nowMs = clock.monotonicMs();
        this.releasedEnd = releasedEnd;
        forgetAbsentReaders(nowMs);
        // The second case follows a raised limit.
        waits.removeIf(wait -> wait.endOffset() <= logStartOffset || wait.endOffset() > expiredEnd);
        if (releasedEnd > (waits.isEmpty() ? logStartOffset : waits.getLast().endOffset())) {
            boolean merges = !waits.isEmpty() && nowMs - waits.getLast().sinceMs() < graceMs / SLOTS;
            waits.add(new Wait(releasedEnd, merges ? waits.removeLast().sinceMs() : nowMs));
        }
        long unread = isLeader ? releasedEnd : logStartOffset;
        long unused = unread;
        for (Position position : positions) {
            unread = position.reader == LOOKUP ? unread : Math.min(unread, position.offset);
            unused = Math.min(unused, position.offset);
        }
        earliest = Math.min(expiredEnd, Math.max(earliest, unread));
        return Math.max(logStartOffset, Math.max(unused, waitedFor(MAX_GRACE_PERIODS, nowMs)));
    }

    /** Returns the end of the records that readers have kept for a number of grace periods. */
    private long waitedFor(int periods, long nowMs) {
        long end = 0;
        for (Wait wait : waits) {
            end = (nowMs - wait.sinceMs()) / periods >= graceMs ? wait.endOffset() : end;
        }
        return Math.min(end, releasedEnd);
    }

    private void forgetAbsentReaders(long nowMs) {
        positions.removeIf(position -> nowMs - position.seenMs >= graceMs);
    }
}

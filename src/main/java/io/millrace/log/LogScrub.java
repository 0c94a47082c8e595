package io.millrace.log;

import io.millrace.log.segment.LogSegment;
import io.millrace.log.segment.VerifiedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One scan of a log for corruption, performed in bounded steps. Findings are reported through {@link CorruptionTracker#first}.
 *
 * <p>Confined to one worker at a time. The scan of a segment stops at its first corruption.
 */
public final class LogScrub {
    private final LogState state;
    private final CorruptionTracker corruption;
    private final boolean all;
    private final Deque<LogSegment> remaining;
    private final List<Path> mismatched = new ArrayList<>();
    private int position;

    /** The position of a batch before {@link #position}, from which the next expected offset is derived. */
    private int contextPosition;

    LogScrub(LogState state, CorruptionTracker corruption, boolean all) {
        this.state = state;
        this.corruption = corruption;
        this.all = all;
        this.remaining = new ArrayDeque<>(state.segments().list());
    }

    /**
     * Continues the scan.
     *
     * @param maxBytes the bytes to read, give or take one batch
     * @return the bytes read, or 0 once the scan is complete
     */
    public long step(long maxBytes) throws IOException {
        while (!remaining.isEmpty() && !state.isClosed()) {
            LogSegment segment = remaining.getFirst();
            int end = endOf(segment);
            if (!segment.records().retain()) {
                next();
                continue;
            }
            try {
                if (position < end) {
                    return verify(segment, end, maxBytes);
                }
                compareWithIndexes(segment);
                next();
            } catch (IOException unreadable) {
                corruption.requestFileCheck();
                throw unreadable;
            } finally {
                segment.records().release();
            }
        }
        return 0;
    }

    /** Returns the intact segments so far that do not match their indexes, and so may have been replaced. */
    public List<Path> mismatched() {
        return List.copyOf(mismatched);
    }

    /** A mismatch is not treated as corruption, because a faulty index would then make intact records unreadable. */
    private void compareWithIndexes(LogSegment segment) throws IOException {
        long truncations = state.truncations();
        if (state.segments().active() != segment
                && (all || segment.verified().preexistingBytes() > 0)
                && !segment.indexes().match(segment.records())
                && truncations == state.truncations()
                && state.segments().contains(segment)) {
            mismatched.add(segment.records().path());
        }
    }

    /** Data that this process appended to the active segment is skipped until the segment is sealed. */
    private int endOf(LogSegment segment) {
        boolean active = state.segments().active() == segment;
        VerifiedRange checked = segment.verified();
        if (active || !all) {
            return checked.containsAll()
                    ? 0
                    : Math.min(checked.preexistingBytes(), segment.records().sizeBytes());
        }
        return segment.records().sizeBytes();
    }

    private long verify(LogSegment segment, int end, long maxBytes) throws IOException {
        int from = position;
        int to = (int) Math.min(end, from + maxBytes);
        SegmentVerifier audit =
                new SegmentVerifier(state, segment, segment.records().sizeBytes());
        LogCorruption found = audit.check(contextPosition, from, to);
        if (found != null) {
            corruption.confirm(segment);
            next();
            return Math.max(1L, (long) found.position() - from);
        }
        position = Math.max(to, audit.validEnd());
        contextPosition = audit.lastPosition();
        return (long) position - from;
    }

    private void next() {
        remaining.removeFirst();
        position = 0;
        contextPosition = 0;
    }
}

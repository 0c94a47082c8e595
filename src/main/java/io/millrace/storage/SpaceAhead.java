package io.millrace.storage;

import io.millrace.storage.file.PreallocationBudget;
import io.millrace.storage.file.SpareRoom;
import io.millrace.storage.segment.SegmentFile;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a log has space prepared for its appends, and how much: one that is forced often has what it takes in two seconds, any other none,
 * and none has any on a disk that runs short. What is not used is given back soon.
 *
 * <p>Owned by the partition's context; only the work travels, one piece at a time.
 */
final class SpaceAhead {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceAhead.class);

    /** Forces and bytes are counted over so long at least. */
    private static final long COUNT_NANOS = 250_000_000;

    /** Forces within that time from which zeros cost less than the journal does. */
    private static final int OFTEN = 5;

    /** A force of more than this is dear for its bytes, which zeros would double, and not for the journal. */
    private static final long LARGE_FORCE_BYTES = 32 << 10;

    /** Not less: while space is prepared, forces have the journal to wait for as well. */
    private static final int STEP_BYTES_MIN = 1 << 20;

    private static final int STEP_BYTES_MAX = 8 << 20;

    private static final long IDLE_NANOS = 5_000_000_000L;

    /** After a failure; a file system that cannot do this will not learn it, and a full disk is not emptied at once. */
    private static final long PAUSE_NANOS = 60_000_000_000L;

    private final LogState state;
    private long countedSinceNanos;
    private int forces;
    private long bytes;

    /** What the last count calls for; 0 for nothing. */
    private int stepBytes;

    /** This log's share of the broker's {@link PreallocationBudget}: at least what is preallocated. */
    private int reservedBytes;

    private long lastForceNanos;
    private volatile boolean underWay;
    private volatile long pausedUntilNanos;

    SpaceAhead(LogState state) {
        this.state = state;
        this.countedSinceNanos = nowNanos();
        this.pausedUntilNanos = countedSinceNanos;
    }

    private long nowNanos() {
        return state.environment().clock().nowNanos();
    }

    void onFlushed(long flushedBytes) {
        lastForceNanos = nowNanos();
        forces++;
        bytes += flushedBytes;
        if (lastForceNanos - countedSinceNanos >= COUNT_NANOS) {
            boolean often = forces >= OFTEN * (lastForceNanos - countedSinceNanos) / COUNT_NANOS;
            stepBytes = often && bytes / forces < LARGE_FORCE_BYTES
                    ? (int) Math.max(STEP_BYTES_MIN, Math.min(STEP_BYTES_MAX, 8 * bytes))
                    : 0;
            countedSinceNanos = lastForceNanos;
            forces = 0;
            bytes = 0;
        }
    }

    /** What is to be done now, on any thread that may wait for the disk; it fails for nobody. */
    Optional<Runnable> due() {
        SegmentFile records = state.segments().active().records();
        if (stepBytes == 0
                || underWay
                || state.isClosed()
                || records.preparedBytes() > stepBytes / 4
                || nowNanos() - pausedUntilNanos < 0) {
            return Optional.empty();
        }
        long target =
                Math.min((long) records.sizeBytes() + stepBytes, state.config().segmentBytes());
        if (target - records.sizeBytes() < STEP_BYTES_MIN) {
            return Optional.empty(); // The next segment is near.
        }
        if (!reserve(stepBytes)) {
            return Optional.empty();
        }
        underWay = true;
        SegmentFile.Preparation preparation = records.prepare((int) target);
        return Optional.of(() -> prepare(preparation));
    }

    private boolean reserve(int wantedBytes) {
        if (wantedBytes > reservedBytes) {
            if (!state.environment().preallocation().tryReserve(wantedBytes - reservedBytes)) {
                return false;
            }
            reservedBytes = wantedBytes;
        }
        return true;
    }

    /** Returns this log's share to the broker's budget. */
    void release() {
        state.environment().preallocation().release(reservedBytes);
        reservedBytes = 0;
    }

    private void prepare(SegmentFile.Preparation preparation) {
        try {
            if (SpareRoom.runsShort(state.directory())) {
                pausedUntilNanos = nowNanos() + PAUSE_NANOS;
            } else {
                preparation.run();
            }
        } catch (IOException failed) {
            pausedUntilNanos = nowNanos() + PAUSE_NANOS;
            LOG.debug(
                    "{}: no space is prepared in {}, so forces take longer",
                    state.topicPartition(),
                    state.directory(),
                    failed);
        } finally {
            underWay = false;
        }
    }

    /** Gives back what a log has that is not forced often any more. Owner, from time to time. */
    void giveBack() throws IOException {
        SegmentFile records = state.segments().active().records();
        if (!underWay
                && (reservedBytes > 0 || records.preparedBytes() > 0)
                && (stepBytes == 0 || nowNanos() - lastForceNanos > IDLE_NANOS)) {
            stepBytes = 0;
            records.trim();
            release();
        }
    }
}

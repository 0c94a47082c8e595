package io.millrace.log;

import io.millrace.log.file.DiskSpaceReserve;
import io.millrace.log.file.PreallocationBudget;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when and how much space to preallocate for a log. A frequently fsynced log gets two seconds' worth of
 * appends. Other logs get none, nor does any log on a disk that is low on space. Unused space is released promptly.
 *
 * <p>Owned by the partition's context; only the preallocation tasks cross threads, one at a time.
 */
final class PreallocationPolicy {
    private static final Logger LOG = LoggerFactory.getLogger(PreallocationPolicy.class);

    /** The minimum window over which fsyncs and bytes are counted. */
    private static final long WINDOW_NANOS = 250_000_000;

    /** The number of fsyncs per window from which writing zeros is cheaper than file system journal commits. */
    private static final int MIN_FSYNCS_PER_WINDOW = 5;

    /**
     * The cost of a larger fsync is dominated by its data, which preallocation would double, rather than by the
     * journal.
     */
    private static final long LARGE_FSYNC_BYTES = 32 << 10;

    /** Steps are large because fsyncs also wait for the file system journal while space is being preallocated. */
    private static final int STEP_BYTES_MIN = 1 << 20;

    private static final int STEP_BYTES_MAX = 8 << 20;

    private static final long IDLE_NANOS = 5_000_000_000L;

    /**
     * The backoff after a failure. It is long because neither an unsupported file system nor a full disk changes soon.
     */
    private static final long BACKOFF_NANOS = 60_000_000_000L;

    private final LogState state;
    private long windowStartNanos;
    private int fsyncs;
    private long bytes;

    /** The preallocation step derived from the last window, or 0 for none. */
    private int stepBytes;

    /** This log's share of the broker's {@link PreallocationBudget}: at least what is preallocated. */
    private int reservedBytes;

    private long lastFsyncNanos;
    private volatile boolean inProgress;
    private volatile long pausedUntilNanos;

    PreallocationPolicy(LogState state) {
        this.state = state;
        this.windowStartNanos = nowNanos();
        this.pausedUntilNanos = windowStartNanos;
    }

    private long nowNanos() {
        return state.environment().clock().nowNanos();
    }

    void onFlushed(long flushedBytes) {
        lastFsyncNanos = nowNanos();
        fsyncs++;
        bytes += flushedBytes;
        if (lastFsyncNanos - windowStartNanos >= WINDOW_NANOS) {
            boolean often = fsyncs >= MIN_FSYNCS_PER_WINDOW * (lastFsyncNanos - windowStartNanos) / WINDOW_NANOS;
            stepBytes = often && bytes / fsyncs < LARGE_FSYNC_BYTES
                    ? (int) Math.max(STEP_BYTES_MIN, Math.min(STEP_BYTES_MAX, 8 * bytes))
                    : 0;
            windowStartNanos = lastFsyncNanos;
            fsyncs = 0;
            bytes = 0;
        }
    }

    /**
     * Returns the preallocation task that is due, if any. It may run on any thread that can block on disk I/O, and its
     * failure affects no request.
     */
    Optional<Runnable> dueTask() {
        SegmentFile records = state.segments().active().records();
        if (stepBytes == 0
                || inProgress
                || state.isClosed()
                || records.preallocatedBytes() > stepBytes / 4
                || nowNanos() - pausedUntilNanos < 0) {
            return Optional.empty();
        }
        long target =
                Math.min((long) records.sizeBytes() + stepBytes, state.config().segmentBytes());
        if (target - records.sizeBytes() < STEP_BYTES_MIN) {
            return Optional.empty(); // The segment is about to roll.
        }
        if (!reserve(stepBytes)) {
            return Optional.empty();
        }
        inProgress = true;
        SegmentFile.PreallocationTask preparation = records.preallocationTask((int) target);
        return Optional.of(() -> preallocate(preparation));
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

    private void preallocate(SegmentFile.PreallocationTask preparation) {
        try {
            if (DiskSpaceReserve.isLowOnSpace(state.directory())) {
                pausedUntilNanos = nowNanos() + BACKOFF_NANOS;
            } else {
                preparation.run();
            }
        } catch (IOException failed) {
            pausedUntilNanos = nowNanos() + BACKOFF_NANOS;
            LOG.debug(
                    "{}: cannot preallocate space in {}, so fsyncs will be slower",
                    state.topicPartition(),
                    state.directory(),
                    failed);
        } finally {
            inProgress = false;
        }
    }

    /**
     * Releases the preallocated space of a log that is no longer fsynced frequently. Called periodically by the owner.
     */
    void releaseIfIdle() throws IOException {
        if (!inProgress && holdsSpace() && (stepBytes == 0 || nowNanos() - lastFsyncNanos > IDLE_NANOS)) {
            stepBytes = 0;
            state.segments().active().records().trim();
            release();
        }
    }

    /** A task that is in progress has a reservation. */
    boolean holdsSpace() {
        return reservedBytes > 0 || state.segments().active().records().preallocatedBytes() > 0;
    }
}

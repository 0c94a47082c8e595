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
    private static final long COUNT_NANOS = 250_000_000;

    /** The number of fsyncs per window from which writing zeros is cheaper than file system journal commits. */
    private static final int OFTEN = 5;

    /**
     * The cost of a larger fsync is dominated by its data, which preallocation would double, rather than by the
     * journal.
     */
    private static final long LARGE_FORCE_BYTES = 32 << 10;

    /** Steps are large because fsyncs also wait for the file system journal while space is being preallocated. */
    private static final int STEP_BYTES_MIN = 1 << 20;

    private static final int STEP_BYTES_MAX = 8 << 20;

    private static final long IDLE_NANOS = 5_000_000_000L;

    /**
     * The backoff after a failure. It is long because neither an unsupported file system nor a full disk changes soon.
     */
    private static final long PAUSE_NANOS = 60_000_000_000L;

    private final LogState state;
    private long countedSinceNanos;
    private int forces;
    private long bytes;

    /** The preallocation step derived from the last window, or 0 for none. */
    private int stepBytes;

    /** This log's share of the broker's {@link PreallocationBudget}: at least what is preallocated. */
    private int reservedBytes;

    private long lastForceNanos;
    private volatile boolean underWay;
    private volatile long pausedUntilNanos;

    PreallocationPolicy(LogState state) {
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

    /**
     * Returns the preallocation task that is due, if any. It may run on any thread that can block on disk I/O, and its
     * failure affects no request.
     */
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
            return Optional.empty(); // The segment is about to roll.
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
            if (DiskSpaceReserve.runsShort(state.directory())) {
                pausedUntilNanos = nowNanos() + PAUSE_NANOS;
            } else {
                preparation.run();
            }
        } catch (IOException failed) {
            pausedUntilNanos = nowNanos() + PAUSE_NANOS;
            LOG.debug(
                    "{}: cannot preallocate space in {}, so fsyncs will be slower",
                    state.topicPartition(),
                    state.directory(),
                    failed);
        } finally {
            underWay = false;
        }
    }

    /**
     * Releases the preallocated space of a log that is no longer fsynced frequently. Called periodically by the owner.
     */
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

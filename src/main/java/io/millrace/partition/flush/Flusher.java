package io.millrace.partition.flush;

import io.millrace.common.metrics.FlushMeter;
import io.millrace.log.wal.WriteAheadLog;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fsyncs the files of a flush group on a small thread pool. Large groups are fsynced in parallel, because a device
 * commits concurrent requests together. Measured with 1,000 dirty files: 9,000 appends/s with two threads, 12,000 with
 * four, 21,000 with eight, 31,000 with sixteen.
 *
 * <p>Confined to the owner's context; the pool may be shared.
 */
public final class Flusher {
    private static final Logger LOG = LoggerFactory.getLogger(Flusher.class);

    /** Threads for a group that a request is waiting for. They mostly sleep while the device works. */
    private static final int AWAITED_THREADS = 16;

    /** Threads for a background flush. There are fewer, to leave CPU time for appends. */
    private static final int BACKGROUND_THREADS = 4;

    /** The most logs to preallocate for at once. The others are considered again after their next flush. */
    private static final int MAX_PREALLOCATIONS = 2;

    private final BlockingPool pool;
    private final FlushMeter meter;
    private int preallocations;

    public Flusher(BlockingPool pool, FlushMeter meter) {
        this.pool = pool;
        this.meter = meter;
    }

    /** Records the metrics of a finished group. */
    void recordMetrics(FlushGroup<?> group, long nowNanos) {
        meter.flushed(nowNanos - group.startNanos(), group.sizeBytes(), group.count());
        meter.flushedThroughWal(group.walCount());
    }

    /** Completes on the calling context when every ticket has been fsynced or has failed. */
    Future<Void> fsync(FlushGroup<?> group) {
        int threads = Math.min(group.taskCount(), group.awaited() ? AWAITED_THREADS : BACKGROUND_THREADS);
        Callable<Void> work = () -> {
            group.fsyncRemaining();
            return null;
        };
        List<Future<Void>> parts = new ArrayList<>(threads);
        for (int i = 0; i < threads; i++) {
            parts.add(pool.run(work));
        }
        return threads == 1 ? parts.get(0) : Future.join(parts).mapEmpty();
    }

    /** Runs other blocking disk I/O that a request is waiting for. Completes on the calling context. */
    public Future<Void> run(DiskWork work) {
        return pool.run(() -> {
            work.run();
            return null;
        });
    }

    /** A task that may block on disk I/O or fail with an I/O error. */
    @FunctionalInterface
    public interface DiskWork {
        void run() throws IOException;
    }

    /** Preallocates in the background for a log that needs it, unless too many preallocations are in progress. */
    void preallocate(FlushState log) {
        if (preallocations < MAX_PREALLOCATIONS) {
            log.preallocationTask().ifPresent(work -> {
                preallocations++;
                runInBackground("Log preallocation", work).onComplete(done -> preallocations--);
            });
        }
    }

    /** Grows or checkpoints a write-ahead log in the background, if that is due. */
    void maintain(WriteAheadLog wal) {
        wal.dueTask().ifPresent(work -> runInBackground("Write-ahead log maintenance", work));
    }

    private Future<Void> runInBackground(String name, Runnable work) {
        return run(work::run).onFailure(failure -> {
            if (!(failure instanceof RejectedExecutionException)) {
                LOG.error("{} failed", name, failure);
            }
        });
    }
}

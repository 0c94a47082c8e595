package io.millrace.partition;

import io.millrace.common.text.Amounts;
import io.millrace.partition.flush.Flusher;
import io.vertx.core.AsyncResult;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checkpoints log start offsets after they advance. All changes that arrive during one write are batched into the next.
 *
 * <p>Owned by the context of the partitions' owner. A failed write is retried when {@link #retry} is called.
 */
final class LogStartCheckpointer {
    private static final Logger log = LoggerFactory.getLogger(LogStartCheckpointer.class);

    private final Flusher flusher;
    private final Set<HostedPartition> dirty = new LinkedHashSet<>();
    private boolean inFlight;
    private boolean failed;

    LogStartCheckpointer(Flusher flusher) {
        this.flusher = flusher;
    }

    /** Registers a partition whose log start offset is ahead of its checkpoint. Call {@link #maybeWrite} afterward. */
    void add(HostedPartition partition) {
        dirty.add(partition);
    }

    /** Starts a write if there are changes. Each partition publishes its new offset when the write completes. */
    void maybeWrite() {
        if (inFlight || failed || dirty.isEmpty()) {
            return;
        }
        List<HostedPartition> written = List.copyOf(dirty);
        dirty.clear();
        inFlight = true;
        flusher.run(written.get(0).log()::checkpointLogStarts).onComplete(done -> onWritten(written, done));
    }

    private void onWritten(List<HostedPartition> written, AsyncResult<Void> done) {
        inFlight = false;
        // Also after a failure: deleting the segments below the new offsets may be the only way to free disk space.
        written.forEach(partition -> partition.command(PartitionWriter::onLogStartAdvanced));
        if (done.succeeded()) {
            maybeWrite();
        } else if (!(done.cause() instanceof RejectedExecutionException)) {
            log.warn(
                    "Failed to checkpoint the log start offsets of {}, will retry: {}",
                    Amounts.count(written.size(), "partition"),
                    done.cause().toString());
            dirty.addAll(written);
            failed = true;
        }
    }

    /** Retries a failed write, in case the disk has recovered. */
    void retry() {
        failed = false;
        maybeWrite();
    }
}

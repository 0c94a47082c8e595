package io.millrace.partition.service;

import io.millrace.partition.HostedPartition;
import io.millrace.partition.waiting.FetchWaiter;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Waits briefly for the high watermark to reach the log end offset at the start of the wait. This lets a client that
 * produced with acks=1 and then lists the latest offset find its record below that offset. Readers see only flushed
 * records, and the flush comes shortly after the acknowledgement.
 *
 * <p>Thread-safe because the claim is atomic; the future completes on the caller's context.
 */
final class HighWatermarkWait implements FetchWaiter {
    /** How long to wait for in-sync replicas after the local flush. Slower replicas are not awaited, as in Kafka. */
    private static final long ISR_WAIT_MS = 100;

    /**
     * The maximum number of times the wait is extended for the local flush. A busy disk may need that long; a hung disk
     * times out.
     */
    private static final int MAX_EXTENSIONS = 20;

    private final Vertx vertx;
    private final Context context;
    private final HostedPartition hosted;
    private final long targetOffset;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private final Promise<PartitionSnapshot> promise = Promise.promise();
    private long timerId;
    private int extensions;

    private HighWatermarkWait(Vertx vertx, HostedPartition hosted, long targetOffset) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.hosted = hosted;
        this.targetOffset = targetOffset;
    }

    /** Returns the snapshot once the high watermark reaches the current log end offset, or after a short timeout. */
    static Future<PartitionSnapshot> awaitCatchUp(Vertx vertx, HostedPartition hosted) {
        PartitionSnapshot now = hosted.snapshot();
        long target = hosted.log().logEnd().offset();
        if (reached(now, target)) {
            return Future.succeededFuture(now);
        }
        HighWatermarkWait wait = new HighWatermarkWait(vertx, hosted, target);
        wait.begin();
        return wait.promise.future();
    }

    private static boolean reached(PartitionSnapshot snapshot, long target) {
        return snapshot.clientError().isPresent() || snapshot.highWatermark().offset() >= target;
    }

    private void begin() {
        startTimer();
        hosted.pendingFetches().park(this);
        if (reached(hosted.snapshot(), targetOffset)) {
            if (claimed.compareAndSet(false, true)) {
                deliver();
            }
            return;
        }
        hosted.requestFlush();
    }

    private void startTimer() {
        boolean flushed = flushed();
        timerId = vertx.setTimer(ISR_WAIT_MS, ignored -> {
            if (!flushed && ++extensions < MAX_EXTENSIONS) {
                startTimer();
            } else if (claimed.compareAndSet(false, true)) {
                deliver();
            }
        });
    }

    private boolean flushed() {
        return !hosted.log().config().flushBeforeAck()
                || hosted.log().flushedEnd().offset() >= targetOffset;
    }

    @Override
    public boolean onAdvanced(PartitionSnapshot before, PartitionSnapshot after) {
        return reached(after, targetOffset) && claimed.compareAndSet(false, true);
    }

    @Override
    public boolean onStateChanged() {
        return claimed.compareAndSet(false, true);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public void deliver() {
        vertx.cancelTimer(timerId);
        hosted.pendingFetches().unpark(this);
        promise.complete(hosted.snapshot());
    }
}

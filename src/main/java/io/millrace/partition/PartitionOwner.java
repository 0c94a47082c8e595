package io.millrace.partition;

import io.millrace.common.Clock;
import io.millrace.common.Invariants;
import io.millrace.log.AppendOutcome;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.append.PendingAppends;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.flush.GroupCommit;
import io.millrace.partition.waiting.Completions;
import io.millrace.partition.waiting.ExpiryTimer;
import io.millrace.partition.waiting.FetcherNotifications;
import io.millrace.partition.waiting.PartitionSchedule;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The single context that modifies a set of partitions. It works in duty cycles: each cycle drains the queued commands, publishes
 * progress, sends responses, and starts a group commit of all logs that are due.
 *
 * <pre>
 *  inboxes ─► cycle: append, append, … ─► publish ─► complete acks 0 and 1 ─► flush group ─┐ (on another thread, unless fast)
 *               ▲                                                                          ▼
 *               └────────────── next group: appends made meanwhile ◄── publish, complete acks=all, wake fetches
 * </pre>
 *
 * <p>Timers visit only the active partitions. Every command, flush and retention check activates its partition, and a replica tick
 * deactivates those that are {@link PartitionWriter#isIdle idle}.
 *
 * <p>{@link #ready} and {@link #wake} are thread-safe because the ready queue is concurrent. Everything else is confined to the
 * context of this owner's verticle. At most one flush group is in flight.
 */
public final class PartitionOwner implements PendingAppends.Completer {
    /** A duty cycle ends after this many bytes, so that the disk writes them while the next ones are appended. */
    private static final long MAX_CYCLE_BYTES = GroupCommit.PIPELINED_BYTES;

    /** From this size of a duty cycle on, a follower fetches its next records during the flush. */
    private static final long MIN_OVERLAPPED_BYTES = MAX_CYCLE_BYTES / 2;

    /** Limited by time, because most partitions take microseconds, and one that deletes a segment waits for fsyncs. */
    private static final long RETENTION_TASK_NANOS = Clock.NANOS_PER_MS;

    /** The most files to check per pass. With more partitions, it takes several passes to cover them all. */
    private static final int MAX_FILE_CHECKS = 2_000;

    private static final long FILE_CHECK_INTERVAL_MS = 10_000;

    private final Context context;
    private final Clock clock;
    private final ReplicaPorts ports;
    private final long lagMaxMs;

    private final ConcurrentLinkedQueue<PartitionInbox> ready = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean cycleScheduled = new AtomicBoolean();
    private final AtomicInteger ownedCount = new AtomicInteger();

    private final PartitionSchedule<PartitionWriter> owned = new PartitionSchedule<>(FILE_CHECK_INTERVAL_MS);
    private final List<PartitionInbox> touched = new ArrayList<>();
    private final Completions completions = new Completions();
    private final FetcherNotifications fetcherNotifications = new FetcherNotifications();
    private final ExpiryTimer expiry;
    private final GroupCommit<PartitionWriter> commit;
    private final LogStartCheckpointer logStartCheckpointer;

    private int fileChecksLeft;
    private boolean retentionInProgress;
    private boolean stopping;

    /** When {@link #onReplicaTick} last ran. */
    private volatile long lastTickMs;

    private final AtomicLong progress = new AtomicLong();

    PartitionOwner(Vertx vertx, Context context, Clock clock, Flusher flusher, ReplicaPorts ports, long lagMaxMs) {
        this.context = context;
        this.clock = clock;
        this.ports = ports;
        this.lagMaxMs = lagMaxMs;
        this.lastTickMs = clock.monotonicMs();
        this.expiry = new ExpiryTimer(vertx, clock, this::expirePending);
        this.commit = new GroupCommit<>(context, clock, flusher, this::onCommitted);
        this.logStartCheckpointer = new LogStartCheckpointer(flusher);
    }

    /** How many partitions are attached; any thread. */
    public int ownedCount() {
        return ownedCount.get();
    }

    /**
     * Returns a counter that increases twice a second while this owner runs duty cycles and its fsyncs complete. Any
     * thread.
     */
    public long progress() {
        return progress.get();
    }

    /** Returns how long the current flush has taken, or by how much this thread is overdue. Any thread. */
    public long delayMs() {
        return Math.max(commit.runningNanos() / 1_000_000, nowMs() - lastTickMs - PartitionVerticle.REPLICA_CHECK_MS);
    }

    /** Returns the monotonic time used by replication. Any thread. */
    long nowMs() {
        return clock.monotonicMs();
    }

    long nowNanos() {
        return clock.nowNanos();
    }

    ReplicaPorts ports() {
        return ports;
    }

    /** Returns how long a follower may fail to catch up before it is out of sync. */
    long lagMaxMs() {
        return lagMaxMs;
    }

    LogStartCheckpointer logStartCheckpointer() {
        return logStartCheckpointer;
    }

    Completions completions() {
        return completions;
    }

    FetcherNotifications fetcherNotifications() {
        return fetcherNotifications;
    }

    @Override
    public void complete(AppendBatch batch, int slot, AppendOutcome outcome) {
        if (batch.complete(slot, outcome)) {
            completions.add(batch);
        }
    }

    void expireAt(long deadlineNanos) {
        expiry.arm(deadlineNanos);
    }

    /** Queues a partition that has commands or a new owner; any thread. A {@link #wake} must follow. */
    void ready(PartitionInbox partition) {
        ready.add(partition);
    }

    /** Schedules a duty cycle, unless one is already scheduled or nothing is queued. Any thread. */
    public void wake() {
        if (!ready.isEmpty() && cycleScheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> runDutyCycle());
        }
    }

    /** Runs a task between two duty cycles. Any thread. */
    public void execute(Runnable task) {
        context.runOnContext(ignored -> task.run());
    }

    private void runDutyCycle() {
        if (stopping) {
            return;
        }
        try {
            doWork();
        } finally {
            cycleScheduled.set(false); // Even after a bug, this owner's other partitions must continue.
            wake();
        }
    }

    private void doWork() {
        fetcherNotifications.hold();
        try {
            long bytes = drain();
            long nowNanos = clock.nowNanos();
            for (PartitionInbox drained : touched) {
                finish(drained, nowNanos);
            }
            touched.clear();
            completions.dispatch();
            if (bytes >= MIN_OVERLAPPED_BYTES) {
                fetcherNotifications.release();
            }
            commit.start();
        } finally {
            fetcherNotifications.release();
        }
        logStartCheckpointer.maybeWrite();
    }

    private long drain() {
        long bytes = 0;
        PartitionInbox partition = ready.poll();
        while (partition != null) {
            bytes += drainPartition(partition, MAX_CYCLE_BYTES - bytes);
            partition = bytes < MAX_CYCLE_BYTES ? ready.poll() : null;
        }
        return bytes;
    }

    private long drainPartition(PartitionInbox partition, long maxBytes) {
        Invariants.check(partition.owner() == this, "a partition was queued on an instance that does not own it");
        PartitionWriter writer = partition.writer();
        if (!writer.assignment().isOwnedBy(this)) {
            writer.assignment().attach(this, owned.add(writer, nowMs()));
            ownedCount.set(owned.size());
            writer.onAttached();
            if (writer.hasDeadlines()) {
                expiry.arm(clock.nowNanos()); // Its deadlines are unknown here, so an early check finds the earliest.
            }
        }
        activate(writer);
        touched.add(partition);
        return partition.drain(maxBytes);
    }

    private void activate(PartitionWriter writer) {
        owned.activate(writer.assignment().scheduleEntry());
    }

    private void finish(PartitionInbox partition, long nowNanos) {
        PartitionWriter writer = partition.writer();
        writer.publishProgress();
        if (writer.assignment().isMoving()) {
            if (!writer.flushState().inFlight()) {
                handOver(writer); // Otherwise it moves when that flush ends. Until then it stays dequeued and its
                // commands wait.
            }
            return;
        }
        if (writer.retired()) {
            forget(writer);
        } else if (writer.flushDue(nowNanos)) {
            commit.queue(writer);
        }
        partition.release();
    }

    private void handOver(PartitionWriter writer) {
        fetcherNotifications.release(); // Only the current owner may report a partition's position.
        forget(writer);
        writer.partition().inbox().handOver(writer.assignment().detach());
    }

    private void forget(PartitionWriter writer) {
        commit.remove(writer);
        owned.remove(writer.assignment().scheduleEntry());
        ownedCount.set(owned.size());
    }

    // ---- flushing

    private void onCommitted(List<PartitionWriter> members) {
        long nowNanos = clock.nowNanos();
        for (PartitionWriter writer : members) {
            activate(writer);
            if (writer.assignment().isMoving()) {
                handOver(writer);
            } else if (!writer.retired() && !writer.flushState().failed() && writer.flushDue(nowNanos)) {
                commit.queue(writer);
            }
        }
        completions.dispatch();
        wake();
    }

    /** Flushes the partitions whose flush is due by time or must be retried. */
    void flushByTime() {
        if (stopping) {
            return;
        }
        long nowNanos = clock.nowNanos();
        owned.forEachActive(writer -> {
            if (!writer.flushState().inFlight()
                    && writer.flushState().mayRetry(nowNanos)
                    && writer.flushDue(nowNanos)) {
                commit.queue(writer);
            }
        });
        commit.start();
    }

    // ---- time

    private void expirePending(long nowNanos) {
        owned.forEachActive(writer -> writer.expire(nowNanos).ifPresent(expiry::arm));
        completions.dispatch();
    }

    /** Runs the periodic work of the active partitions, and the file checks that are due. */
    void onReplicaTick() {
        lastTickMs = nowMs();
        if (commit.isProgressing()) {
            progress.incrementAndGet();
        }
        if (!stopping) {
            fileChecksLeft = MAX_FILE_CHECKS;
            owned.forEachActive(PartitionWriter::onReplicaTick);
            owned.deactivateIf(PartitionWriter::isIdle);
            owned.runDueChecks(nowMs(), PartitionWriter::runPeriodicCheck);
            evictProducersIfNeeded();
            completions.dispatch();
            logStartCheckpointer.retry();
        }
    }

    /** Idle logs hold producers too. All logs share one heap limit, so any of them can tell whether it is near. */
    private void evictProducersIfNeeded() {
        if (owned.any()
                .filter(any -> any.partition().log().components().isProducerHeapLow())
                .isPresent()) {
            owned.all().forEach(writer -> writer.cleanup().releaseIdleResources());
        }
    }

    /** Returns whether a partition may check this many files now without delaying the others for long. */
    boolean tryAcquireFileChecks(int fileCount) {
        boolean may = fileChecksLeft > 0;
        fileChecksLeft = may ? fileChecksLeft - fileCount : fileChecksLeft;
        return may;
    }

    /** Applies retention to every partition, a few at a time between duty cycles. */
    void applyRetention() {
        if (!retentionInProgress && !stopping) {
            retentionInProgress = true;
            applyRetention(new ArrayDeque<>(owned.all()));
        }
    }

    private void applyRetention(ArrayDeque<PartitionWriter> left) {
        long startNanos = clock.nowNanos();
        while (!left.isEmpty()) {
            PartitionWriter writer = left.removeFirst();
            if (writer.assignment().isOwnedBy(this)) {
                activate(writer);
                writer.cleanup().applyRetention();
                writer.publishProgress();
            }
            if (clock.nowNanos() - startNanos >= RETENTION_TASK_NANOS) {
                break;
            }
        }
        completions.dispatch();
        if (left.isEmpty() || stopping) {
            retentionInProgress = false;
        } else {
            context.runOnContext(ignored -> applyRetention(left));
        }
    }

    /** Expires the idle producers of every partition. */
    void expireProducers() {
        if (!stopping) {
            owned.all().forEach(writer -> writer.cleanup().expireProducers());
        }
    }

    // ---- shutdown

    /**
     * Processes and flushes the queued commands, and fails those that would wait longer. Completes when all file I/O
     * has ended.
     */
    Future<Void> stop() {
        stopping = true;
        cycleScheduled.set(true); // From here on, only this method runs duty cycles.
        while (!ready.isEmpty()) {
            doWork();
        }
        return commit.stop().onComplete(ended -> {
            owned.all().forEach(writer -> writer.roles().shutDown());
            completions.dispatch();
            expiry.cancel();
        });
    }
}

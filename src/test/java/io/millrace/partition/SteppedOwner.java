package io.millrace.partition;

import static io.millrace.testkit.HostedNode.await;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.metrics.FlushMeter;
import io.millrace.coordinator.Allocation;
import io.millrace.log.AppendOutcome;
import io.millrace.log.PartitionLog;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.proposal.IsrMember;
import io.millrace.metadata.controller.proposal.IsrOutcome;
import io.millrace.partition.append.AppendBatch;
import io.millrace.partition.dispatch.QueueBudget;
import io.millrace.partition.flush.Flusher;
import io.millrace.partition.retention.ReaderHold;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A partition owner on broker 1 whose clock and timers move only when a test tells them to. Its controller rejects every ISR change. */
final class SteppedOwner implements AutoCloseable {
    static final long TICK_MS = 500;
    static final long LAG_MAX_MS = 30_000;
    static final long TIMEOUT_MS = 20_000;

    final AtomicLong clockReads = new AtomicLong();
    final AtomicLong msPerClockRead = new AtomicLong();
    final List<List<Integer>> proposedIsrs = new CopyOnWriteArrayList<>();
    final List<Integer> withdrawnPartitions = new CopyOnWriteArrayList<>();
    final AtomicBoolean handingOver = new AtomicBoolean();
    final AtomicReference<Optional<OperationError>> isolation = new AtomicReference<>(Optional.empty());

    private final AtomicLong timeMs = new AtomicLong(1_700_000_000_000L);

    final Clock clock = new Clock() {
        @Override
        public long nowMs() {
            clockReads.incrementAndGet();
            return timeMs.getAndAdd(msPerClockRead.get());
        }

        @Override
        public long nowNanos() {
            return nowMs() * NANOS_PER_MS;
        }
    };

    private final Vertx vertx = Vertx.vertx();
    final Context context = vertx.getOrCreateContext();

    /** Has one thread, so that a task runs only after the earlier flushes have ended. */
    private final BlockingPool pool = new BlockingPool(vertx, "test-flush", 1);

    final PartitionOwner owner =
            new PartitionOwner(vertx, context, clock, new Flusher(pool, pool, new FlushMeter()), ports(), LAG_MAX_MS);

    private ReplicaPorts ports() {
        return new ReplicaPorts(
                proposal -> {
                    proposedIsrs.add(
                            proposal.isr().stream().map(IsrMember::nodeId).toList());
                    return Future.succeededFuture(new IsrOutcome.Rejected(
                            new OperationError(OperationError.Reason.INVALID_REQUEST, "the broker is fenced")));
                },
                partition -> {},
                (topicId, partition) -> {
                    withdrawnPartitions.add(partition);
                    return Future.succeededFuture();
                },
                isolation::get,
                isolation::get,
                nodeId -> false,
                handingOver::get);
    }

    HostedPartition host(PartitionLog log, PartitionRegistration registration) throws IOException {
        HostedPartition hosted = new HostedPartition(
                log,
                new QueueBudget(100, 1 << 20),
                owner,
                new PartitionLeadership(1, registration),
                List.of(),
                new ReaderHold(0, clock));
        hosted.activate();
        return hosted;
    }

    Future<AppendOutcome> append(HostedPartition hosted, ByteBuffer records, int acks, long timeoutMs) {
        AppendBatch batch =
                new AppendBatch(context, 1, (short) acks, clock.nowNanos() + timeoutMs * Clock.NANOS_PER_MS);
        hosted.append(batch, 0, records);
        settle();
        return batch.outcomes().map(outcomes -> outcomes.get(0));
    }

    boolean isIdle(HostedPartition hosted) {
        AtomicBoolean idle = new AtomicBoolean();
        run(() -> idle.set(hosted.inbox().writer().isIdle()));
        return idle.get();
    }

    /** Moves the clock without running a timer. */
    void advanceMs(long ms) {
        timeMs.addAndGet(ms);
    }

    /** Moves the clock and runs the timers that {@link PartitionVerticle} would, one tick at a time. */
    void passMs(long ms) {
        for (long passedMs = 0; passedMs < ms; passedMs += TICK_MS) {
            advanceMs(TICK_MS);
            run(this::tick);
        }
    }

    /** Runs one tick and returns the bytes that it allocates. */
    long allocationOfTick() {
        AtomicLong bytes = new AtomicLong();
        advanceMs(TICK_MS);
        run(() -> bytes.set(Allocation.of(this::tick)));
        return bytes.get();
    }

    private void tick() {
        owner.flushByTime();
        owner.onReplicaTick();
    }

    void run(Runnable work) {
        settle();
        onOwner(work);
        settle();
    }

    /** Waits for the queued commands, and for the flushes that they start. */
    void settle() {
        owner.wake();
        await(Future.<Boolean>future(
                flushed -> context.runOnContext(ignored -> pool.run(() -> true).onComplete(flushed))));
        onOwner(() -> {});
    }

    private void onOwner(Runnable work) {
        await(Future.<Void>future(done -> context.runOnContext(ignored -> {
            work.run();
            done.complete();
        })));
    }

    @Override
    public void close() {
        await(pool.drain());
        await(vertx.close());
    }
}

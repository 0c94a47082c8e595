package io.millrace.feature.views;

import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Shares the filter threads between views, so that an expensive filter slows only its own readers.
 *
 * <ul>
 *   <li>A task runs for one time slice. The tasks of a view start in order, and normally run one at a time.
 *   <li>The next task is that of the view that has used the least time (start-time fair queuing).
 *   <li>A running task cannot be interrupted, so views share threads only with views whose recent tasks were about as
 *       long. There is a lane for short tasks, one for those that fill a time slice, and one for those that overrun it.
 *   <li>While no client is writing, an idle spare thread takes a {@linkplain #runConcurrently concurrent} task of a busy view. No task
 *       waits for such a thread.
 * </ul>
 *
 * <p>Thread-safe because its state is confined to one event loop. The queues are bounded by the fetches in flight.
 */
final class FilterScheduler {
    static final long TIME_SLICE_NANOS = 5 * Clock.NANOS_PER_MS;

    private static final long SHORT_NANOS = TIME_SLICE_NANOS / 5;
    private static final long OVERRUN_NANOS = 5 * TIME_SLICE_NANOS;

    private final Vertx vertx;
    private final Context owner;
    private final Clock clock;
    private final Lane fast;
    private final Lane busy;
    private final Lane slow;
    private final Lane spare;
    private final BooleanSupplier areClientsWriting;

    /** The tasks of one view. Owned by the scheduler. */
    static final class Queue {
        private final Deque<Task<?>> tasks = new ArrayDeque<>(1);
        private boolean scheduled;
        private boolean running;
        private long virtualNanos;

        /** The duration of a recent long task. It halves with every shorter one. A new view starts in the busy lane. */
        private long peakNanos = 2 * SHORT_NANOS;
    }

    private record Task<T>(Callable<T> work, Predicate<T> isTypical, boolean isConcurrent, Promise<T> result) {}

    /** Threads, and the views that wait for them. */
    private static final class Lane {
        private final BlockingPool pool;
        private final PriorityQueue<Queue> ready =
                new PriorityQueue<>(Comparator.comparingLong(queue -> queue.virtualNanos));
        private int idleThreads;

        /** The virtual time of the last task that started. A view that was idle continues from here, without credit. */
        private long virtualNanos;

        Lane(Vertx vertx, String name, int threads) {
            this.pool = new BlockingPool(vertx, name, threads);
            this.idleThreads = threads;
        }
    }

    FilterScheduler(Vertx vertx, Clock clock, int processors, BooleanSupplier areClientsWriting) {
        this.areClientsWriting = areClientsWriting;
        this.vertx = vertx;
        this.owner = vertx.getOrCreateContext();
        this.clock = clock;
        this.fast = new Lane(vertx, "millrace-views", Math.max(2, processors / 4));
        this.busy = new Lane(vertx, "millrace-busy-views", Math.max(1, processors / 2));
        this.slow = new Lane(vertx, "millrace-slow-views", 1);
        this.spare = new Lane(vertx, "millrace-spare-views", 1);
    }

    /** Runs a task on a filter thread. The future completes on the caller's context. */
    <T> Future<T> run(Queue queue, Callable<T> work) {
        return run(queue, work, result -> true);
    }

    /** Like {@link #run(Queue, Callable)}, but a task changes the lane of its view only if its result is typical. */
    <T> Future<T> run(Queue queue, Callable<T> work, Predicate<T> isTypical) {
        return submit(queue, work, isTypical, false);
    }

    /** Like {@link #run(Queue, Callable, Predicate)}, for a task that may run at the same time as others of its view. */
    <T> Future<T> runConcurrently(Queue queue, Callable<T> work, Predicate<T> isTypical) {
        return submit(queue, work, isTypical, true);
    }

    private <T> Future<T> submit(Queue queue, Callable<T> work, Predicate<T> isTypical, boolean isConcurrent) {
        Promise<T> result = ((ContextInternal) vertx.getOrCreateContext()).promise();
        owner.runOnContext(_ -> {
            queue.tasks.add(new Task<>(work, isTypical, isConcurrent, result));
            if (!queue.scheduled) {
                schedule(queue);
            }
            useSpareThread(queue);
        });
        return result.future();
    }

    /** Fails the tasks that have not started, and completes when the others have ended. */
    Future<?> drain() {
        return Future.join(fast.pool.drain(), busy.pool.drain(), slow.pool.drain(), spare.pool.drain());
    }

    private Lane laneOf(Queue queue) {
        if (queue.peakNanos <= SHORT_NANOS) {
            return fast;
        }
        return queue.peakNanos <= OVERRUN_NANOS ? busy : slow;
    }

    private void schedule(Queue queue) {
        Lane lane = laneOf(queue);
        queue.scheduled = true;
        queue.virtualNanos = Math.max(queue.virtualNanos, lane.virtualNanos);
        lane.ready.add(queue);
        dispatch(lane);
    }

    private void dispatch(Lane lane) {
        while (lane.idleThreads > 0 && !lane.ready.isEmpty()) {
            Queue queue = lane.ready.remove();
            lane.idleThreads--;
            lane.virtualNanos = queue.virtualNanos;
            queue.running = true;
            start(lane, queue, queue.tasks.remove());
            useSpareThread(queue);
        }
    }

    /** A view that waits for its lane keeps its tasks for that lane. */
    private void useSpareThread(Queue queue) {
        Task<?> task = queue.tasks.peek();
        if (task == null
                || !task.isConcurrent()
                || !queue.running
                || laneOf(queue) != busy
                || spare.idleThreads == 0
                || areClientsWriting.getAsBoolean()) {
            return;
        }
        queue.tasks.remove();
        spare.idleThreads--;
        runOnSpareThread(queue, task);
    }

    private <T> void runOnSpareThread(Queue queue, Task<T> task) {
        spare.pool
                .run(task.work())
                .onComplete(task.result())
                .onComplete(_ -> owner.runOnContext(_ -> {
                    spare.idleThreads++;
                    useSpareThread(queue);
                }));
    }

    private <T> void start(Lane lane, Queue queue, Task<T> task) {
        AtomicLong tookNanos = new AtomicLong();
        Future<T> ended = lane.pool.run(() -> {
            long startNanos = clock.nowNanos();
            try {
                return task.work().call();
            } finally {
                tookNanos.set(clock.nowNanos() - startNanos);
            }
        });
        ended.onComplete(task.result());
        // A drained pool fails at once, which must not recurse through all queued tasks.
        ended.onComplete(outcome -> owner.runOnContext(later -> {
            if (outcome.failed() || task.isTypical().test(outcome.result())) {
                updatePeak(lane, queue, tookNanos.get());
            }
            onEnded(lane, queue, tookNanos.get());
        }));
    }

    /** One long task may be a pause of the JVM, so it does not move a view from the fast lane to the slow one. */
    private void updatePeak(Lane lane, Queue queue, long tookNanos) {
        queue.peakNanos = Math.max(lane == fast ? Math.min(tookNanos, OVERRUN_NANOS) : tookNanos, queue.peakNanos / 2);
    }

    private void onEnded(Lane lane, Queue queue, long tookNanos) {
        lane.idleThreads++;
        queue.scheduled = false;
        queue.running = false;
        // Each lane has its own virtual time.
        queue.virtualNanos = laneOf(queue) == lane ? queue.virtualNanos + tookNanos : 0;
        if (!queue.tasks.isEmpty()) {
            schedule(queue);
        }
        dispatch(lane);
    }
}

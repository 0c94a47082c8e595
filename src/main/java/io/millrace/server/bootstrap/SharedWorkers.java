package io.millrace.server.bootstrap;

import io.millrace.common.concurrent.ExecutorLane;
import io.millrace.common.concurrent.LimitedExecutor;
import io.vertx.core.spi.ExecutorServiceFactory;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the worker pools of one Vert.x instance as lanes on one set of threads. A pool keeps its size as a limit on
 * concurrent tasks, and its own queue, metrics and shutdown. A lane below its limit always gets a thread, so blocked
 * tasks delay only their own lane. Thread-safe.
 */
final class SharedWorkers implements ExecutorServiceFactory {
    /** The name prefixes of the pools that keep their own threads, because acknowledgments wait for them. */
    private static final List<String> DEDICATED_POOLS = List.of(
            "millrace-partitions",
            "millrace-flush",
            "millrace-controller",
            "millrace-metadata",
            "millrace-coordinators");

    /** Vert.x creates this pool first, and shuts it down only when the instance closes. */
    private static final String DEFAULT_POOL = "vert.x-worker-thread";

    private static final long IDLE_SECONDS = 60;

    private final AtomicInteger nextThreadId = new AtomicInteger();

    /** The limits of the lanes bound the number of busy threads. */
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>());

    @Override
    public ExecutorService createExecutor(ThreadFactory factory, Integer concurrency, Integer maxConcurrency) {
        // Vert.x passes the name of a pool only through its threads. This one is never started.
        String name = factory.newThread(() -> {}).getName();
        if (DEDICATED_POOLS.stream().anyMatch(name::startsWith)) {
            return ExecutorServiceFactory.INSTANCE.createExecutor(factory, concurrency, maxConcurrency);
        }
        Executor lane = new LimitedExecutor(threads, maxConcurrency);
        if (!name.startsWith(DEFAULT_POOL)) {
            return new ExecutorLane(lane);
        }
        threads.setThreadFactory(task -> newThread(factory, task));
        return new ExecutorLane(lane, this::endIdleThreads);
    }

    /** Uses a Vert.x factory, so that the thread is watched by the blocked thread checker. */
    private Thread newThread(ThreadFactory factory, Runnable task) {
        Thread thread = factory.newThread(task);
        thread.setName("millrace-worker-" + nextThreadId.getAndIncrement());
        return thread;
    }

    /** Unlike a shutdown, this lets the lanes that close later finish their tasks. */
    private void endIdleThreads() {
        threads.setKeepAliveTime(0, TimeUnit.SECONDS);
    }
}

package io.millrace.common.concurrent;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Gives a lane on shared threads, such as a {@link LimitedExecutor}, its own shutdown. Callers bound the queue.
 *
 * <p>Thread-safe. Invariant: an interrupt does not outlast the task that it was meant for, because it would close the
 * file channel of the thread's next task.
 */
public final class ExecutorLane extends AbstractExecutorService {
    private final Executor threads;
    private final Runnable onShutdown;
    private final CountDownLatch terminated = new CountDownLatch(1);
    private final Lock lock = new ReentrantLock();
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private final Set<Thread> running = new HashSet<>();
    private volatile boolean shutdown;

    /** @param threads must accept every task */
    public ExecutorLane(Executor threads) {
        this(threads, () -> {});
    }

    /** @param onShutdown runs at each request to shut down */
    public ExecutorLane(Executor threads, Runnable onShutdown) {
        this.threads = threads;
        this.onShutdown = onShutdown;
    }

    @Override
    public void execute(Runnable task) {
        lock.lock();
        try {
            if (shutdown) {
                throw new RejectedExecutionException("The executor has been shut down");
            }
            queued.add(task);
        } finally {
            lock.unlock();
        }
        threads.execute(this::runNext);
    }

    private void runNext() {
        Runnable task = beginTask();
        if (task != null) {
            try {
                task.run();
            } finally {
                endTask();
            }
        }
    }

    private @Nullable Runnable beginTask() {
        lock.lock();
        try {
            Runnable task = queued.poll();
            if (task != null) {
                running.add(Thread.currentThread());
            }
            return task;
        } finally {
            lock.unlock();
        }
    }

    private void endTask() {
        lock.lock();
        try {
            running.remove(Thread.currentThread());
            Thread.interrupted();
            maybeTerminate();
        } finally {
            lock.unlock();
        }
    }

    private void maybeTerminate() {
        if (shutdown && queued.isEmpty() && running.isEmpty()) {
            terminated.countDown();
        }
    }

    @Override
    public void shutdown() {
        lock.lock();
        try {
            shutdown = true;
            maybeTerminate();
        } finally {
            lock.unlock();
        }
        onShutdown.run();
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        lock.lock();
        try {
            List<Runnable> dropped = List.copyOf(queued);
            queued.clear();
            running.forEach(Thread::interrupt);
            maybeTerminate();
            return dropped;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return terminated.getCount() == 0;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return terminated.await(timeout, unit);
    }
}

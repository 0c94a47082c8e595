package io.millrace.common.concurrent;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Starts tasks in order on the threads of another executor, a limited number at a time. Callers bound the queue. Thread-safe. */
public final class LimitedExecutor implements Executor {
    private final Executor threads;
    private final Semaphore slots;
    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();

    /** @param threads must accept every task */
    public LimitedExecutor(Executor threads, int maxConcurrent) {
        this.threads = threads;
        this.slots = new Semaphore(maxConcurrent);
    }

    @Override
    public void execute(Runnable task) {
        queue.add(task);
        maybeStart();
    }

    private void maybeStart() {
        if (!queue.isEmpty() && slots.tryAcquire()) {
            threads.execute(this::runQueued);
        }
    }

    private void runQueued() {
        try {
            for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
                maybeStart();
                task.run();
            }
        } finally {
            slots.release();
            maybeStart(); // A task may have been added while this thread still held its slot.
        }
    }
}

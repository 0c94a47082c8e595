package io.millrace.metadata.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The bounded queue of commands for the controller's worker. Thread-safe because the queue is concurrent and its count
 * is atomic.
 */
final class CommandQueue {
    static final int MAX_WAITING = 10_000;
    private static final int MAX_BATCH_SIZE = 256;

    private final AtomicInteger waiting = new AtomicInteger();
    private final Queue<PendingCommand<?>> queue = new ConcurrentLinkedQueue<>();

    /** Enqueues a command unless the queue is full. */
    boolean offer(PendingCommand<?> command) {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return false;
        }
        queue.add(command);
        return true;
    }

    /** Dequeues one batch of the oldest commands. */
    List<PendingCommand<?>> takeBatch() {
        List<PendingCommand<?>> batch = new ArrayList<>();
        while (batch.size() < MAX_BATCH_SIZE && queue.peek() != null) {
            batch.add(queue.remove());
        }
        waiting.addAndGet(-batch.size());
        return batch;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }
}

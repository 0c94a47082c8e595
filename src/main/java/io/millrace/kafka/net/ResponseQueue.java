package io.millrace.kafka.net;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection in arrival order. Handlers may finish in any order, but responses are sent in this
 * one.
 *
 * <p>Confined to the connection's event loop. Bounded by the connection's budget, to which every request is charged.
 */
final class ResponseQueue {
    private final Deque<Exchange> waiting = new ArrayDeque<>(1);

    /** Reserves the next slot for the response of {@code exchange}. */
    void enqueue(Exchange exchange) {
        waiting.add(exchange);
    }

    /** Returns the most recently taken exchange to the head of the queue. */
    void requeueFirst(Exchange exchange) {
        waiting.addFirst(exchange);
    }

    /** The oldest exchange; null when there is none. */
    @Nullable
    Exchange peek() {
        return waiting.peek();
    }

    /** Takes the oldest exchange, finished or not; null when there is none. */
    @Nullable
    Exchange poll() {
        return waiting.poll();
    }
}

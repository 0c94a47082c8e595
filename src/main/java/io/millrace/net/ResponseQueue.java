package io.millrace.net;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Requests of one connection in the order they came; handlers may finish in any order, answers leave in this one.
 *
 * <p>Confined to the connection's event loop. Bounded by the connection's budget, which every request is charged to.
 */
final class ResponseQueue {
    private final Deque<Exchange> waiting = new ArrayDeque<>(1);

    /** Reserves the next place for the answer of {@code exchange}. */
    void open(Exchange exchange) {
        waiting.add(exchange);
    }

    /** Puts the exchange that was taken last back in its place. */
    void reopen(Exchange exchange) {
        waiting.addFirst(exchange);
    }

    /** The oldest exchange; null when there is none. */
    @Nullable
    Exchange oldest() {
        return waiting.peek();
    }

    /** Takes the oldest exchange, finished or not; null when there is none. */
    @Nullable
    Exchange take() {
        return waiting.poll();
    }
}

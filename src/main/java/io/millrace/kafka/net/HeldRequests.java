package io.millrace.kafka.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection that must wait for earlier ones. A fetch can wait for records. If a later request were
 * handled in the meantime, its response would follow the fetch response but carry older state, such as an end offset
 * below records that the client already has. A consumer that trusts the latest response then believes it is ahead of
 * the log, and Kafka Streams waits for it indefinitely. Kafka handles one request per connection at a time, so its
 * clients do not expect such responses.
 *
 * <p>Produce requests never wait: their responses are independent of fetch responses, and a client may send both on one
 * connection. Only leader lookups wait for a produce request. A stale response would send the client back to a leader
 * that it has just left, and old clients would stay there for minutes.
 *
 * <p>Confined to the connection's event loop. Bounded by the connection's budget, to which every request is charged.
 */
final class HeldRequests {
    private static final Set<ApiKeys> FOR_LEADERS =
            EnumSet.of(ApiKeys.METADATA, ApiKeys.DESCRIBE_TOPIC_PARTITIONS, ApiKeys.FIND_COORDINATOR);

    private final Predicate<Exchange> admitted;
    private final Deque<HeldRequest> held = new ArrayDeque<>(1);
    /** The produce requests, starting at the oldest unfinished one. */
    private final Deque<Exchange> produces = new ArrayDeque<>(1);
    /** The most recently started fetch or SASL request. */
    private @Nullable Exchange fetch;

    /**
     * A waiting request.
     *
     * @param produce the last preceding produce request, if this request must wait for that one and all before it
     */
    private record HeldRequest(Exchange exchange, @Nullable Exchange produce) {}

    /**
     * Starts empty.
     *
     * @param admitted tests whether there is memory for the response of the next request; the request starts if it
     *     returns true
     */
    HeldRequests(Predicate<Exchange> admitted) {
        this.admitted = admitted;
    }

    /** Returns whether the newly received exchange starts now. If not, {@link #next} returns it once it may start. */
    boolean startOrHold(Exchange exchange) {
        ApiKeys key = exchange.request().key();
        removeFinished();
        if (key == ApiKeys.PRODUCE) {
            produces.add(exchange);
            return true;
        }
        Exchange before = FOR_LEADERS.contains(key) ? produces.peekLast() : null;
        if (!held.isEmpty() || isFetching() || before != null || !admitted.test(exchange)) {
            held.add(new HeldRequest(exchange, before));
            return false;
        }
        if (blocksLaterRequests(key)) {
            fetch = exchange;
        }
        return true;
    }

    private void removeFinished() {
        while (!produces.isEmpty() && produces.element().isFinished()) {
            produces.remove();
        }
        if (fetch != null && fetch.isFinished()) {
            fetch = null; // An idle connection must not keep its last response on the heap.
        }
    }

    /** SASL requests block later requests as a fetch does, because they determine the principal of those requests. */
    private static boolean blocksLaterRequests(ApiKeys key) {
        return key == ApiKeys.FETCH || key == ApiKeys.SASL_AUTHENTICATE || key == ApiKeys.SASL_HANDSHAKE;
    }

    private boolean isFetching() {
        return fetch != null;
    }

    /** Removes and returns the oldest request that may start now, or null if there is none. */
    @Nullable
    Exchange next() {
        removeFinished();
        HeldRequest first = isFetching() ? null : held.peek();
        if (first == null || (first.produce() != null && produces.contains(first.produce()))) {
            return null;
        }
        if (!admitted.test(first.exchange())) {
            return null;
        }
        held.remove();
        if (blocksLaterRequests(first.exchange().request().key())) {
            fetch = first.exchange();
        }
        return first.exchange();
    }

    /** Makes a request that was reset the next to begin. */
    void requeueFirst(Exchange exchange) {
        held.addFirst(new HeldRequest(exchange, null));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Completes all held requests without a response, because the connection has closed. */
    void abandon() {
        for (HeldRequest left = held.poll(); left != null; left = held.poll()) {
            left.exchange().finishWithoutResponse();
        }
    }
}

package io.millrace.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Requests of one connection that wait for others before them. A fetch waits for records; were a request behind it handled
 * meanwhile, its answer would leave behind that of the fetch and tell what was true before: an end offset below records
 * that the client has. A consumer that believes the last word then takes itself to be ahead of the log, and Kafka Streams
 * waits for it without end. Kafka handles one request of a connection at a time, so its clients expect no such answer.
 *
 * <p>Produces wait for nothing: what they are answered is not what a fetch tells, and a client may well send both over one
 * connection. Behind them wait only questions for who leads: an answer from before would send a client back to a leader that
 * it has just left, and old ones stay there for minutes.
 *
 * <p>Confined to the connection's event loop. Bounded by the connection's budget, which every request is charged to.
 */
final class HeldRequests {
    private static final Set<ApiKeys> FOR_LEADERS =
            EnumSet.of(ApiKeys.METADATA, ApiKeys.DESCRIBE_TOPIC_PARTITIONS, ApiKeys.FIND_COORDINATOR);

    private final Predicate<Exchange> admitted;
    private final Deque<Held> held = new ArrayDeque<>(1);
    /** Those from the first on that is not finished. */
    private final Deque<Exchange> produces = new ArrayDeque<>(1);
    /** The last fetch, or message of a login, that began. */
    private @Nullable Exchange fetch;

    /**
     * One that waits.
     *
     * @param produce the last one before it, if it waits for that and all before
     */
    private record Held(Exchange exchange, @Nullable Exchange produce) {}

    /** @param admitted whether there is memory for the response of a request whose turn has come; a request that gets true begins */
    HeldRequests(Predicate<Exchange> admitted) {
        this.admitted = admitted;
    }

    /** Whether the exchange, which came last, begins now; if not, {@link #next} gives it when its turn has come. */
    boolean begins(Exchange exchange) {
        ApiKeys key = exchange.request().key();
        forgetFinished();
        if (key == ApiKeys.PRODUCE) {
            produces.add(exchange);
            return true;
        }
        Exchange before = FOR_LEADERS.contains(key) ? produces.peekLast() : null;
        if (!held.isEmpty() || isFetching() || before != null || !admitted.test(exchange)) {
            held.add(new Held(exchange, before));
            return false;
        }
        if (holds(key)) {
            fetch = exchange;
        }
        return true;
    }

    private void forgetFinished() {
        while (!produces.isEmpty() && produces.element().isFinished()) {
            produces.remove();
        }
        if (fetch != null && fetch.isFinished()) {
            fetch = null; // An idle connection must not keep its last response on the heap.
        }
    }

    /** A login is waited for like a fetch: it says who asks what comes behind it. */
    private static boolean holds(ApiKeys key) {
        return key == ApiKeys.FETCH || key == ApiKeys.SASL_AUTHENTICATE || key == ApiKeys.SASL_HANDSHAKE;
    }

    private boolean isFetching() {
        return fetch != null;
    }

    /** Takes the oldest request that may begin now; null when there is none. */
    @Nullable
    Exchange next() {
        forgetFinished();
        Held first = isFetching() ? null : held.peek();
        if (first == null || (first.produce() != null && produces.contains(first.produce()))) {
            return null;
        }
        if (!admitted.test(first.exchange())) {
            return null;
        }
        held.remove();
        if (holds(first.exchange().request().key())) {
            fetch = first.exchange();
        }
        return first.exchange();
    }

    /** Makes a request that was reset the next to begin. */
    void repeat(Exchange exchange) {
        held.addFirst(new Held(exchange, null));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Ends all of them without an answer, because the connection is gone. */
    void abandon() {
        for (Held left = held.poll(); left != null; left = held.poll()) {
            left.exchange().finishWithoutAnswer();
        }
    }
}

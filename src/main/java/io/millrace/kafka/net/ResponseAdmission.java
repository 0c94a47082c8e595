package io.millrace.kafka.net;

import io.millrace.kafka.net.memory.MemoryLanes;
import io.millrace.kafka.net.memory.MemoryPool;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.memory.Reservation;
import io.millrace.kafka.net.memory.ResponseMemory;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.MetadataRequest;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the responses of one connection within the broker's {@link ResponseMemory}. Confined to the connection's event
 * loop.
 *
 * <ul>
 * <li>A <b>query</b> changes nothing, and its response can be far larger than its request. If the response does not
 *     fit, it is dropped, and the query is handled again once that much memory is reserved. A waiting client therefore
 *     holds nothing.
 * <li>A <b>fetch</b> cannot be repeated. When memory is low it returns fewer bytes, and a fetch for many partitions
 *     waits for a reservation before it begins.
 * <li>Any other response is about as large as its request, which has already been admitted. It is counted and sent.
 * </ul>
 */
final class ResponseAdmission {
    /** Unsent responses need no reservation up to this size in total: the cost of a connection includes it. */
    private static final int FREE_BYTES = 4 << 10;

    /** The longest that a fetch may hold memory by waiting for records, while memory is low. */
    private static final int MAX_WAIT_MS_WHEN_LOW = 500;

    private static final long MAX_QUERY_SLOT_MS = 1_000;

    /** A fetch response without records is at most the cost of its request divided by this. */
    private static final int FETCH_HEADER_DIVISOR = 6;

    /** Queries whose responses are built on another thread, where they could pile up faster than they are encoded. */
    private static final Set<ApiKeys> ASYNC_QUERIES = EnumSet.of(
            ApiKeys.OFFSET_FETCH,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.LIST_GROUPS,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.STREAMS_GROUP_DESCRIBE,
            ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
            ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.DESCRIBE_LOG_DIRS);

    private static final Set<ApiKeys> OTHER_QUERIES = EnumSet.of(
            ApiKeys.METADATA,
            ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.LIST_CONFIG_RESOURCES,
            ApiKeys.DESCRIBE_ACLS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS);

    private final ResponseMemory memory;
    private final MemoryLanes decodedRequests;
    private final ResponseQueue responses;
    private final Reservation reservation;
    private final Reservation querySlot;

    /** The query or fetch that the reservations are for. No other request begins until its response is encoded. */
    private @Nullable Exchange current;

    /** The size of the current query's response when it did not fit; 0 at the first attempt. */
    private long neededBytes;

    private long slotHeldMs;
    private long lastFetchBytes;
    private long unsentBytes;

    ResponseAdmission(
            NetworkMemory memory, ResponseQueue responses, Executor eventLoop, Runnable onWait, Runnable onGrant) {
        this.memory = memory.responses();
        this.decodedRequests = memory.requests().decoded();
        this.responses = responses;
        this.reservation = new Reservation(eventLoop, onWait, onGrant);
        this.querySlot = new Reservation(eventLoop, onWait, onGrant);
    }

    /** Whether a request other than Produce may begin now. */
    @SuppressWarnings("ReferenceEquality") // An exchange has no other identity.
    boolean mayBegin(Exchange exchange) {
        if ((current != null && current != exchange) || !mayEncode()) {
            return false;
        }
        ApiKeys key = exchange.request().key();
        if (isQuery(key)) {
            return responses.peek() == exchange && mayBeginQuery(exchange);
        }
        return !isFetch(key) || mayBeginFetch(exchange);
    }

    private boolean mayBeginQuery(Exchange exchange) {
        if (current == null && requestsAllTopics(exchange) && memory.allTopicsBytes() > MemoryLanes.SMALL_BYTES) {
            // For the most common large query, the need to wait is known without building the response.
            neededBytes = memory.allTopicsBytes();
        }
        current = exchange;
        return (neededBytes == 0 || reservation.reserve(memory.encoded(), neededBytes))
                && (!ASYNC_QUERIES.contains(exchange.request().key()) || querySlot.reserve(memory.queries(), 1));
    }

    private boolean mayBeginFetch(Exchange exchange) {
        long expectedBytes = Math.max(lastFetchBytes, exchange.admittedBytes() / FETCH_HEADER_DIVISOR);
        if (current != null || (expectedBytes > FREE_BYTES && memory.isLow())) {
            current = exchange;
            if (!reservation.reserve(memory.encoded(), expectedBytes)) {
                return false;
            }
        }
        if (current != null || memory.isLow() || decodedRequests.isHalfFull()) {
            limit(exchange.request().body().data(), memory.maxFetchBytes());
        }
        return true;
    }

    private static void limit(ApiMessage request, int maxBytes) {
        if (request instanceof FetchRequestData fetch) {
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), maxBytes))
                    .setMaxWaitMs(Math.min(fetch.maxWaitMs(), MAX_WAIT_MS_WHEN_LOW));
        } else if (request instanceof ShareFetchRequestData fetch) {
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), maxBytes))
                    .setMaxWaitMs(Math.min(fetch.maxWaitMs(), MAX_WAIT_MS_WHEN_LOW));
        }
    }

    private static boolean requestsAllTopics(Exchange exchange) {
        return exchange.request().body() instanceof MetadataRequest metadata && metadata.isAllTopics();
    }

    private static boolean isQuery(ApiKeys key) {
        return ASYNC_QUERIES.contains(key) || OTHER_QUERIES.contains(key);
    }

    private static boolean isFetch(ApiKeys key) {
        return key == ApiKeys.FETCH || key == ApiKeys.SHARE_FETCH;
    }

    /** False while memory is low and the client has yet to read earlier responses. */
    boolean mayEncode() {
        return unsentBytes <= FREE_BYTES || !memory.isLow();
    }

    boolean isLowOnMemory() {
        return memory.isLow();
    }

    /** Called when the handler of a request has finished. */
    @SuppressWarnings("ReferenceEquality")
    void onHandlerFinished(Exchange exchange) {
        if (current == exchange) {
            querySlot.release();
        }
    }

    /** Ends the turn of a query that waits for a disk or a replica, so that it does not hold up the queries of other clients. */
    void yieldIfSlow() {
        slotHeldMs = querySlot.isHeld() ? slotHeldMs + SlowClientMonitor.INTERVAL_MS : 0;
        if (slotHeldMs > MAX_QUERY_SLOT_MS) {
            querySlot.release();
        }
    }

    /** Whether an encoded response may be sent. If not, the caller drops it and repeats the request. */
    @SuppressWarnings("ReferenceEquality")
    boolean maySend(Exchange exchange, long memoryBytes) {
        if (requestsAllTopics(exchange)) {
            memory.setAllTopicsBytes(memoryBytes);
        }
        if (current != exchange || !isQuery(exchange.request().key()) || isFree(memoryBytes)) {
            return true;
        }
        neededBytes = memoryBytes;
        return reservation.tryReserve(memory.encoded(), memoryBytes);
    }

    private boolean isFree(long memoryBytes) {
        return unsentBytes + memoryBytes <= FREE_BYTES;
    }

    /** Counts a response until {@link #onSendCompleted}, which gets the pool that is returned here. */
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    MemoryPool onSendStarted(Exchange exchange, long memoryBytes) {
        MemoryPool pool = null;
        if (current == exchange && reservation.isHeld() && !isFree(memoryBytes)) {
            long reservedBytes = reservation.heldBytes();
            pool = reservation.detach();
            pool.add(memoryBytes);
            pool.release(reservedBytes);
        } else if (!isFree(memoryBytes)) {
            pool = memory.encoded().add(memoryBytes);
        }
        if (isFetch(exchange.request().key())) {
            lastFetchBytes = memoryBytes;
        }
        unsentBytes += memoryBytes;
        return pool;
    }

    /** Called when a request leaves the connection's queue, with or without a response. */
    @SuppressWarnings("ReferenceEquality")
    void onRequestCompleted(Exchange exchange) {
        if (current == exchange) {
            close();
        }
    }

    void onSendCompleted(@Nullable MemoryPool pool, long memoryBytes) {
        unsentBytes -= memoryBytes;
        if (pool != null) {
            pool.release(memoryBytes);
        }
    }

    /** Whether unsent responses of this connection hold memory that other connections wait for. */
    boolean blocksOthers() {
        return unsentBytes > FREE_BYTES && memory.waiterCount() > 0;
    }

    /** Releases what is reserved for the current request. */
    void close() {
        current = null;
        neededBytes = 0;
        slotHeldMs = 0;
        reservation.release();
        querySlot.release();
    }
}

package io.millrace.partition.replication;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's side of a fetch session, which covers all partitions that this broker replicates from one leader.
 *
 * <p>Owned by the fetching context. Changed positions are sent immediately in one batch, and one request stays parked
 * at the leader waiting for records. Bounded: at most {@link #REQUESTS_MAX} requests are in flight, and the bytes that
 * they may return plus those not yet applied stay within the {@link FetchWindow} (a larger batch is fetched
 * alone). If a request fails or the leader does not know the session, the fetcher starts a new session and resends all
 * positions.
 */
final class ReplicaFetcher {
    private static final Logger log = LoggerFactory.getLogger(ReplicaFetcher.class);

    private static final int REQUESTS_MAX = FetchWindow.RESPONSES;
    private static final int FETCHES_PER_REQUEST_MAX = 2_000;
    private static final int MAX_WAIT_MS = 250;

    /** How long after its response was due a request is considered lost. */
    private static final long RESPONSE_GRACE_MS = 2_000;

    private static final long RESTART_MS = 100;

    private final int leaderId;
    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final FetchWindow window;
    private final ReplicaTransport transport;
    private final Runnable wakeOwners;
    private final FollowedPartitions partitions = new FollowedPartitions();
    private final FetchResponseDispatcher dispatcher;

    private long sessionId;
    private int sequence;
    private int inFlight;
    /** The most that the requests in flight may return. */
    private int requestedBytes;

    private boolean scheduled;
    private boolean restarting;
    private boolean failing;
    private boolean closed;

    ReplicaFetcher(int leaderId, ReplicaFetchers.Shared shared, Context context) {
        this.leaderId = leaderId;
        this.nodeId = shared.nodeId();
        this.brokerEpoch = shared.brokerEpoch();
        this.vertx = shared.vertx();
        this.context = context;
        this.clock = shared.clock();
        this.transport = shared.transport();
        this.wakeOwners = shared.wakeOwners();
        this.sessionId = clock.nowNanos();
        this.window = new FetchWindow(shared.windowMemory(), clock.nowNanos());
        this.dispatcher = new FetchResponseDispatcher(
                leaderId, nodeId, vertx, context, partitions, shared.throttle(), window, this::scheduleRequests);
    }

    /** Adds a partition, or rechecks the position of one already in the session. Call {@link #maybeSendRequests} afterwards. */
    void update(PartitionId key, HostedPartition hosted) {
        partitions.update(key, hosted);
    }

    /** Removes a partition. Call {@link #maybeSendRequests} afterwards. */
    void remove(PartitionId key) {
        partitions.remove(key);
        window.reset(); // Without partitions, no response would return its memory.
    }

    // ---- requests

    /** Sends any requests that are due. */
    void maybeSendRequests() {
        while (!closed && !restarting && inFlight < REQUESTS_MAX && (partitions.hasUpdates() || mayWait())) {
            send();
        }
    }

    /** Sends the due requests after the current task, so that the updates of all its partitions share one. */
    private void scheduleRequests() {
        if (!scheduled) {
            scheduled = true;
            context.runOnContext(ignored -> {
                scheduled = false;
                maybeSendRequests();
            });
        }
    }

    private boolean mayWait() {
        return inFlight == 0 && hasCapacity() && partitions.anyParked();
    }

    private boolean hasCapacity() {
        return dispatcher.unappliedBytes() + requestedBytes + window.responseBytes() <= window.totalBytes();
    }

    private void send() {
        ReplicaFetchRequest request = new ReplicaFetchRequest(
                nodeId,
                brokerEpoch.getAsLong(),
                sessionId,
                sequence++,
                hasCapacity() ? window.responseBytes() : 0,
                MAX_WAIT_MS,
                partitions.drainUpdates(FETCHES_PER_REQUEST_MAX));
        long sentNanos = clock.nowNanos();
        requestedBytes += request.maxBytes();
        inFlight++;
        transport
                .request(leaderId, ReplicaMessages.encode(request), MAX_WAIT_MS + RESPONSE_GRACE_MS)
                .onComplete(reply -> onResponse(request, sentNanos, reply));
    }

    // ---- responses

    private void onResponse(ReplicaFetchRequest request, long sentNanos, AsyncResult<ReceivedMessage> reply) {
        boolean abandoned = closed || request.sessionId() != sessionId;
        if (!abandoned) {
            inFlight--;
            requestedBytes -= request.maxBytes();
        }
        if (reply.succeeded()) {
            if (!abandoned) {
                window.onResponse(reply.result().bytes().remaining(), sentNanos, clock.nowNanos());
                handleResponse(reply.result());
            }
            reply.result().release();
        } else if (!abandoned) {
            restart(String.valueOf(reply.cause().getMessage()));
        }
    }

    private void handleResponse(ReceivedMessage message) {
        try {
            Optional<List<PartitionFetchResponse>> responses = ReplicaMessages.decodeResponse(message.bytes());
            if (responses.isEmpty()) {
                restart("the leader does not recognize the session");
                return;
            }
            onSuccess();
            responses.get().forEach(response -> dispatcher.apply(response, message));
            wakeOwners.run();
            maybeSendRequests();
        } catch (ReplicaMessages.MalformedMessageException unreadable) {
            restart(String.valueOf(unreadable.getMessage()));
        }
    }

    // ---- the session

    private void onSuccess() {
        if (failing) {
            failing = false;
            log.info("Broker {} is responding to fetch requests again", leaderId);
        }
    }

    /** Abandons the session and starts a new one after a backoff. */
    private void restart(String reason) {
        if (!failing) {
            failing = true;
            log.warn("Restarting the fetch session with broker {}: {}", leaderId, reason);
        }
        sessionId++;
        sequence = 0;
        inFlight = 0;
        requestedBytes = 0;
        window.reset();
        partitions.resendAll();
        if (!restarting) {
            restarting = true;
            vertx.setTimer(RESTART_MS, ignored -> {
                restarting = false;
                maybeSendRequests();
            });
        }
    }

    /** Stops waiting for responses because the leader's broker left the cluster. */
    void onLeaderLost() {
        restart("broker " + leaderId + " left the cluster");
        transport.disconnect(leaderId);
    }

    void close() {
        closed = true;
        transport.disconnect(leaderId);
    }
}

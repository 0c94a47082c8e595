package io.millrace.partition.replication;

import io.millrace.common.PartitionId;

import io.millrace.common.Clock;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.role.LeaderFetchResult;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The leader's side of a fetch session: one follower's positions in all partitions that it fetches from this broker.
 *
 * <p>Owned by the server's context. A request carries only the changed positions, and grants a credit for one response.
 * At most two requests are parked; a third completes the oldest, so the follower can always send updates. Partitions
 * are served in the order in which they got records, and a served partition moves to the back of the queue, so none
 * starves.
 */
final class FollowerSession {
    /** One is enough for long polling. With two, an update from the follower does not force an empty response. */
    private static final int WAITING_MAX = 2;

    /** How stale a follower's high watermark may get on an idle partition. Scanning all partitions has a cost. */
    private static final long NEWS_INTERVAL_NANOS = 50_000_000;

    private final ReplicaFetchRequest first;
    private final Vertx vertx;
    private final Context context;
    private final HostedPartitions directory;
    private final BlockingPool coldReads;
    private final Clock clock;
    private final ReplicationThrottle throttle;
    private final Map<PartitionId, ParkedReplicaFetch> fetches = new HashMap<>();

    /** The fetches that have a response ready, in service order. */
    private final Map<PartitionId, ParkedReplicaFetch> ready = new LinkedHashMap<>();

    /** The fetches that are ready but throttled. */
    private final Map<PartitionId, ParkedReplicaFetch> held = new LinkedHashMap<>();

    /** The fetches for partitions that this broker does not know. */
    private final List<PartitionFetch> strangers = new ArrayList<>();

    /** The parked requests, oldest first. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private int nextSequence;
    private long lastNewsNanos;

    /** Whether the next response must be sent immediately with offset updates, because a log start offset changed. */
    private boolean newsDue;

    /** A parked request, which is a credit for one response. */
    private record Waiting(Promise<OutgoingMessage> promise, int maxBytes, long timerId) {}

    FollowerSession(
            ReplicaFetchRequest first,
            Vertx vertx,
            Context context,
            HostedPartitions directory,
            BlockingPool coldReads,
            Clock clock,
            ReplicationThrottle throttle) {
        this.first = first;
        this.vertx = vertx;
        this.context = context;
        this.directory = directory;
        this.coldReads = coldReads;
        this.clock = clock;
        this.throttle = throttle;
        this.lastNewsNanos = clock.nowNanos();
    }

    /**
     * Returns whether a request is the next in this session. If not, a message was lost and the follower starts a new
     * session.
     */
    boolean continuedBy(ReplicaFetchRequest request) {
        return request.sessionId() == first.sessionId()
                && request.brokerEpoch() == first.brokerEpoch()
                && request.sequence() == nextSequence;
    }

    Future<OutgoingMessage> take(ReplicaFetchRequest request) {
        nextSequence++;
        request.fetches().forEach(this::renew);
        Promise<OutgoingMessage> promise = Promise.promise();
        if (request.maxBytes() == 0) {
            answer(promise, 0);
        } else {
            park(promise, request);
        }
        serve();
        while (waiting.size() > WAITING_MAX) {
            sendHome(waiting.getFirst());
        }
        return promise.future();
    }

    private void park(Promise<OutgoingMessage> promise, ReplicaFetchRequest request) {
        long timerId = vertx.setTimer(
                request.maxWaitMs(),
                timer -> waiting.stream()
                        .filter(expired -> expired.timerId() == timer)
                        .findFirst()
                        .ifPresent(this::sendHome));
        waiting.addLast(new Waiting(promise, request.maxBytes(), timerId));
    }

    /** Completes parked requests while there is something to send. */
    private void serve() {
        while (!waiting.isEmpty() && (nextReady().isPresent() || newsDue || !strangers.isEmpty())) {
            sendHome(waiting.getFirst());
        }
    }

    /**
     * Returns the next fetch to serve. Throttled fetches are deferred, and those with nothing to return are parked
     * until records arrive. The exception is a fetch whose acknowledgement arrived before this broker became leader,
     * which the follower must be prompted to resend.
     */
    private Optional<ParkedReplicaFetch> nextReady() {
        while (!ready.isEmpty()) {
            ParkedReplicaFetch next = ready.values().iterator().next();
            PartitionSnapshot snapshot = next.hosted().snapshot();
            // Cheap checks first: the divergence check needs a lookup, which is repeated for the response.
            if (!next.hasRecords(snapshot) && next.counted() && agrees(next, snapshot)) {
                ready.remove(next.fetch().key());
                waitOrServe(next, snapshot);
            } else if (throttle.holds(next.hosted(), first.followerId()) && agrees(next, snapshot)) {
                hold(next);
            } else {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    private static boolean agrees(ParkedReplicaFetch fetch, PartitionSnapshot snapshot) {
        return fetch.objection(fetch.fetch(), snapshot).isEmpty();
    }

    private void hold(ParkedReplicaFetch next) {
        ready.remove(next.fetch().key());
        if (held.isEmpty()) {
            vertx.setTimer(ReplicationThrottle.LOOK_AGAIN_MS, ignored -> lookAgain());
        }
        held.put(next.fetch().key(), next);
    }

    /**
     * Parks a fetch until records arrive, unless some have since {@code seen}. There may still be offset updates for
     * the follower.
     */
    private void waitOrServe(ParkedReplicaFetch fetch, PartitionSnapshot seen) {
        newsDue |= fetch.hasUrgentNews(seen);
        if (!fetch.await(seen)) {
            ready.put(fetch.fetch().key(), fetch);
        }
    }

    private void lookAgain() {
        ready.putAll(held);
        held.clear();
        serve();
    }

    /** Completes a parked request with whatever is available. */
    private void sendHome(Waiting home) {
        waiting.remove(home);
        vertx.cancelTimer(home.timerId());
        answer(home.promise(), home.maxBytes());
    }

    // ---- parked fetches

    private void renew(PartitionFetch fetch) {
        ParkedReplicaFetch known = fetches.get(fetch.key());
        Optional<HostedPartition> hosted =
                directory.find(fetch.key().topicId(), fetch.key().partition());
        if (known != null && (hosted.isEmpty() || hosted.get() != known.hosted() || !fetch.following())) {
            forget(known);
            known = null;
        }
        if (!fetch.following()) {
            return;
        }
        if (hosted.isEmpty()) {
            strangers.add(fetch);
            return;
        }
        if (known == null) {
            known = new ParkedReplicaFetch(hosted.get(), fetch, context, this::onReady);
            fetches.put(fetch.key(), known);
        }
        boolean standing = known.renew(fetch);
        place(known, fetch, standing);
    }

    private void forget(ParkedReplicaFetch fetch) {
        fetch.leave();
        fetches.remove(fetch.fetch().key());
        ready.remove(fetch.fetch().key());
        held.remove(fetch.fetch().key());
    }

    /**
     * Records the follower's acknowledgement if its log does not diverge, and checks whether there is anything to
     * return.
     */
    private void place(ParkedReplicaFetch standing, PartitionFetch told, boolean waits) {
        PartitionSnapshot snapshot = standing.hosted().snapshot();
        boolean agrees = standing.objection(told, snapshot).isEmpty();
        standing.counted(agrees);
        if (agrees) {
            standing.hosted()
                    .onFollowerFetch(
                            first.followerId(),
                            first.brokerEpoch(),
                            told.leaderEpoch(),
                            Math.min(told.acknowledgedEnd(), told.fetchOffset()),
                            told.logStart());
        }
        if (!waits) {
            return;
        }
        if (agrees && !standing.hasRecords(snapshot)) {
            waitOrServe(standing, snapshot);
        } else {
            ready.put(told.key(), standing);
        }
    }

    private void onReady(ParkedReplicaFetch fetch) {
        if (fetches.get(fetch.fetch().key()) == fetch && fetch.standing()) {
            ready.put(fetch.fetch().key(), fetch);
            serve();
        }
    }

    // ---- responses

    /** Responds with the ready fetches, and periodically with high watermark and log start offset updates. */
    private void answer(Promise<OutgoingMessage> promise, int maxBytes) {
        ReplicaResponseBuilder reply = new ReplicaResponseBuilder(maxBytes);
        strangers.forEach(reply::notLeading);
        strangers.clear();
        Optional<ParkedReplicaFetch> next = nextReady();
        while (next.isPresent() && reply.hasRoom() && add(reply, next.get())) {
            ParkedReplicaFetch served = next.get();
            ready.remove(served.fetch().key());
            served.answered();
            served.leave();
            next = nextReady();
        }
        long nowNanos = clock.nowNanos();
        if (newsDue || nowNanos - lastNewsNanos >= NEWS_INTERVAL_NANOS) {
            newsDue = false;
            lastNewsNanos = nowNanos;
            addNews(reply);
        }
        Future<OutgoingMessage> written =
                reply.isCold() ? coldReads.run(reply::encode) : Future.succeededFuture(reply.encode());
        written.onComplete(promise);
    }

    /** Adds the response for one fetch. Returns false if it does not fit. */
    private boolean add(ReplicaResponseBuilder reply, ParkedReplicaFetch fetch) {
        PartitionSnapshot snapshot = fetch.hosted().snapshot();
        Optional<Optional<LeaderFetchResult>> objection = fetch.objection(fetch.fetch(), snapshot);
        if (objection.isPresent()) {
            reply.say(fetch.fetch(), objection.get());
            return true;
        }
        if (!fetch.hasRecords(snapshot)) {
            reply.notLeading(
                    fetch.fetch()); // It was not the leader when the fetch arrived; the follower resends its position.
            return true;
        }
        fetch.told(snapshot);
        int before = reply.sizeBytes();
        boolean fits = reply.read(fetch.hosted(), fetch.fetch(), snapshot);
        throttle.copied(fetch.hosted(), first.followerId(), reply.sizeBytes() - before);
        return fits;
    }

    private void addNews(ReplicaResponseBuilder reply) {
        for (ParkedReplicaFetch fetch : fetches.values()) {
            PartitionSnapshot snapshot = fetch.hosted().snapshot();
            if (fetch.hasNews(snapshot)) {
                reply.news(fetch.hosted(), fetch.fetch(), snapshot);
                fetch.told(snapshot);
            }
        }
    }

    /** Closes the session and completes parked requests with empty responses. */
    void close() {
        List.copyOf(fetches.values()).forEach(this::forget);
        strangers.clear();
        while (!waiting.isEmpty()) {
            sendHome(waiting.getFirst());
        }
    }
}

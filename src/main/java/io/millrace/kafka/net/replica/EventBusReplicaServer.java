package io.millrace.kafka.net.replica;

import io.millrace.common.BusAddress;
import io.millrace.common.Clock;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves replica fetches that arrive over the event bus. It keeps one link per follower, which stands in for a
 * connection: requests reach the handler in order and without gaps, or the link is closed.
 *
 * <p>Confined to the context that opens it. It sends one chunk in reply to each message and nothing otherwise, so the
 * follower controls how much is queued on the event bus.
 */
final class EventBusReplicaServer {
    /** A live follower sends a request or replaces its link much sooner. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Allows for the requests of a few abandoned fetch sessions besides the current one. */
    static final int MAX_REQUESTS_PER_LINK = 16;

    private static final Logger log = LoggerFactory.getLogger(EventBusReplicaServer.class);
    private static final long IDLE_CHECK_MS = 1_000;
    private static final int READ_THREADS = 2;

    /** Reached only if a disk stalls while followers keep opening new links. */
    private static final int MAX_QUEUED_READS = 256;

    private static final int FAILURE_CODE = 1;

    private final Vertx vertx;
    private final Clock clock;
    private final Function<ByteBuffer, Future<OutgoingMessage>> handler;
    private final MessageConsumer<Buffer> consumer;

    /** Not the pool for cold reads, where consumers that read old records would delay acknowledgements. */
    private final BlockingPool reads;

    private final Map<Integer, Link> links = new HashMap<>();
    private int queuedReads;
    private long timerId = -1;
    private boolean closed;

    /** The leader's side of an {@link EventBusLink}. */
    private static final class Link {
        final int followerId;
        final long id;

        /** The responses that have chunks left, by request ID. */
        final Map<Long, ChunkedResponse> responses = new HashMap<>();

        long nextRequestId;
        int unansweredRequests;
        long lastUseNanos;

        Link(int followerId, long id) {
            this.followerId = followerId;
            this.id = id;
        }
    }

    EventBusReplicaServer(Vertx vertx, Clock clock, int nodeId, Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        this.vertx = vertx;
        this.clock = clock;
        this.handler = handler;
        this.consumer = vertx.eventBus().consumer(busAddress(nodeId));
        this.reads = new BlockingPool(vertx, "millrace-replica-reads", READ_THREADS);
    }

    /** Returns the event bus address at which a broker serves its followers. */
    static String busAddress(int nodeId) {
        return BusAddress.of("fetch", nodeId);
    }

    Future<Void> open() {
        timerId = vertx.setPeriodic(IDLE_CHECK_MS, ignored -> closeIdleLinks());
        return consumer.handler(this::onMessage).completion();
    }

    private void onMessage(Message<Buffer> message) {
        Optional<BusRequest> decoded = BusRequest.decode(message.body());
        if (closed || decoded.isEmpty()) {
            message.fail(FAILURE_CODE, closed ? "the broker is shutting down" : "the request is truncated");
            return;
        }
        BusRequest request = decoded.get();
        if (request.opensLink()) {
            Optional.ofNullable(links.get(request.followerId())).ifPresent(this::close);
            links.put(request.followerId(), new Link(request.followerId(), request.linkId()));
        }
        Link link = links.get(request.followerId());
        if (link == null || link.id != request.linkId()) {
            message.fail(FAILURE_CODE, "the leader has restarted or has closed the link");
            return;
        }
        link.lastUseNanos = clock.nowNanos();
        if (request.isPull()) {
            onPull(link, request, message);
        } else {
            onRequest(link, request, message);
        }
    }

    private void onRequest(Link link, BusRequest request, Message<Buffer> message) {
        if (request.requestId() != link.nextRequestId) {
            fail(link, message, "request " + link.nextRequestId + " was lost or reordered");
            return;
        }
        if (link.unansweredRequests + link.responses.size() >= MAX_REQUESTS_PER_LINK) {
            fail(link, message, "more than " + MAX_REQUESTS_PER_LINK + " requests are in flight");
            return;
        }
        link.nextRequestId++;
        link.unansweredRequests++;
        handler.apply(request.body())
                .onComplete(
                        response -> onResponse(link, request.requestId(), response, message),
                        failure -> fail(link, message, String.valueOf(failure.getMessage())));
    }

    private void onResponse(Link link, long requestId, OutgoingMessage response, Message<Buffer> message) {
        link.unansweredRequests--;
        if (!isOpen(link)) {
            response.release();
            message.fail(FAILURE_CODE, "the leader has closed the link");
            return;
        }
        ChunkedResponse chunked = new ChunkedResponse(response);
        link.responses.put(requestId, chunked);
        sendChunk(link, requestId, chunked, message);
    }

    private void onPull(Link link, BusRequest pull, Message<Buffer> message) {
        ChunkedResponse response = link.responses.get(pull.requestId());
        if (response == null || !response.continuesAt(pull.offset())) {
            fail(link, message, "response " + pull.requestId() + " does not continue at byte " + pull.offset());
        } else {
            sendChunk(link, pull.requestId(), response, message);
        }
    }

    private void sendChunk(Link link, long requestId, ChunkedResponse response, Message<Buffer> message) {
        Future<Buffer> chunk = response.nextChunk(this::read);
        if (response.isExhausted()) {
            link.responses.remove(requestId);
            response.release();
        }
        chunk.onComplete(
                message::reply,
                failure -> fail(link, message, "the records to replicate cannot be read: " + failure.getMessage()));
    }

    private Future<Buffer> read(Callable<Buffer> copy) {
        if (queuedReads >= MAX_QUEUED_READS) {
            return Future.failedFuture(new RejectedExecutionException(queuedReads + " reads are waiting for the disk"));
        }
        queuedReads++;
        return reads.run(copy).andThen(done -> queuedReads--);
    }

    private void fail(Link link, Message<Buffer> message, String reason) {
        if (isOpen(link)) {
            log.warn("Closing the event bus replication link of broker {}: {}", link.followerId, reason);
            close(link);
        }
        message.fail(FAILURE_CODE, reason);
    }

    private boolean isOpen(Link link) {
        return links.get(link.followerId) == link;
    }

    private void close(Link link) {
        links.remove(link.followerId);
        link.responses.values().forEach(ChunkedResponse::release);
        link.responses.clear();
    }

    /** Releases the responses of followers that stopped pulling. The event bus does not report a lost connection. */
    private void closeIdleLinks() {
        long nowNanos = clock.nowNanos();
        links.values().stream()
                .filter(link -> nowNanos - link.lastUseNanos >= IDLE_NANOS)
                .toList()
                .forEach(this::close);
    }

    /** Stops serving. Completes when no worker is reading a file. */
    Future<Void> close() {
        closed = true;
        vertx.cancelTimer(timerId);
        List.copyOf(links.values()).forEach(this::close);
        return Future.join(consumer.unregister().recover(ReplicaServer::ignoreIfLeftCluster), reads.drain())
                .mapEmpty();
    }
}

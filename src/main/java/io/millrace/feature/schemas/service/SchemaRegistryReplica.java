package io.millrace.feature.schemas.service;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.memory.HeapAccount;
import io.millrace.feature.schemas.coordinator.SchemaCatalog;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's in-memory replica of the registry. It follows {@code _schemas} from first use, and on its leader. The catalog may be
 * slightly stale, so callers that must see earlier writes catch up first.
 *
 * <p>Owned by one context. Any thread may read {@link #catalog}; log slices are applied to it one at a time, on a
 * worker.
 */
final class SchemaRegistryReplica {
    private static final Logger log = LoggerFactory.getLogger(SchemaRegistryReplica.class);

    private static final int FETCH_MAX_WAIT_MS = 10_000;
    private static final long RETRY_MS = 100;
    private static final long TIMEOUT_MS = 5_000;
    private static final long NOT_FOLLOWING = -1;

    private final Vertx vertx;
    private final Context context;
    private final WorkerExecutor workers;
    private final SchemaLog schemas;
    private final HeapAccount heap;
    private final UsedSchemaIds usedIds;

    private volatile SchemaCatalog catalog = new SchemaCatalog();

    /** Read by any thread, written on the context. */
    private volatile @Nullable TopicId followedTopicId;

    /** Read by any thread, written on the context after the catalog has changed. */
    private final AtomicLong revision = new AtomicLong();

    private volatile boolean isLoaded;

    private long nextOffset;
    /** Incremented for each log that is followed, to detect responses for an earlier one. */
    private int generation;

    private final List<Waiter> arriving = new ArrayList<>();
    private final List<Waiter> waiting = new ArrayList<>();
    private boolean isRequestInFlight;
    private Future<Void> storingIds = Future.succeededFuture();

    private static final class Waiter {
        private final Promise<Boolean> caughtUp;
        private long offset = Long.MAX_VALUE;

        Waiter(Promise<Boolean> caughtUp) {
            this.caughtUp = caughtUp;
        }
    }

    SchemaRegistryReplica(
            Vertx vertx, WorkerExecutor workers, SchemaLog schemas, HeapAccount heap, UsedSchemaIds usedIds) {
        this.usedIds = usedIds;
        this.heap = heap;
        this.vertx = vertx;
        this.context = ((ContextInternal) vertx.getOrCreateContext()).unwrap();
        this.workers = workers;
        this.schemas = schemas;
    }

    /** Returns the catalog. Do not cache it: it is replaced when the topic is recreated. */
    SchemaCatalog catalog() {
        return catalog;
    }

    /** Returns a number that changes with the catalog, and when a topic appears that is not followed yet. */
    long revision() {
        return followedTopicId == null && topic() != null ? NOT_FOLLOWING : revision.get();
    }

    /** Returns whether the catalog has caught up with the log at least once. */
    boolean isLoaded() {
        return isLoaded;
    }

    /** Starts following the current topic, unless it is already followed. */
    private void follow() {
        TopicId topic = topic();
        if (!Objects.equals(topic, followedTopicId)) {
            revision.incrementAndGet();
            followedTopicId = topic;
            begin();
        }
    }

    private @Nullable TopicId topic() {
        return schemas.topic().map(TopicRegistration::id).orElse(null);
    }

    private void begin() {
        generation++;
        isLoaded = false;
        nextOffset = 0;
        catalog = new SchemaCatalog();
        updateHeapUsage();
        if (followedTopicId != null) {
            read(generation);
        }
    }

    private void read(int ofTurn) {
        follow();
        if (ofTurn != generation) {
            return;
        }
        schemas.read(nextOffset, FETCH_MAX_WAIT_MS)
                .onComplete(answer -> context.runOnContext(ignored -> {
                    if (ofTurn == generation) {
                        handleResponse(
                                ofTurn,
                                answer.succeeded()
                                        ? answer.result()
                                        : Outcome.refused(Reason.UNKNOWN_SERVER_ERROR, "" + answer.cause()));
                    }
                }));
    }

    private void handleResponse(int ofTurn, Outcome<SchemaLogRpc.Response> answer) {
        if (!(answer instanceof Outcome.Done<SchemaLogRpc.Response> done)) {
            Reason reason = answer.error().reason();
            if (reason == Reason.OFFSET_OUT_OF_RANGE) {
                log.warn(
                        "{} now ends before offset {}, which was already read. Reloading it from the beginning",
                        SchemaLog.TOPIC,
                        nextOffset);
                begin();
            } else {
                vertx.setTimer(RETRY_MS, timer -> read(ofTurn));
            }
            return;
        }
        SchemaLogRpc.Response found = done.value();
        if (!found.batches().hasRemaining()) {
            advance(
                    ofTurn,
                    Math.max(nextOffset, found.highWatermark())); // The offsets in between were removed by compaction.
            return;
        }
        SchemaCatalog target = catalog;
        long from = nextOffset;
        workers.executeBlocking(() -> SchemaRecords.read(found.batches(), from, target::apply))
                .onComplete(applied -> context.runOnContext(ignored -> {
                    if (applied.failed()) {
                        log.error("Failed to read {}. Retrying", SchemaLog.TOPIC, applied.cause());
                        vertx.setTimer(TIMEOUT_MS, timer -> read(ofTurn));
                    } else if (ofTurn == generation) {
                        advance(ofTurn, applied.result());
                    }
                }));
    }

    private void advance(int ofTurn, long offset) {
        if (offset != nextOffset) {
            revision.incrementAndGet();
        }
        nextOffset = offset;
        updateHeapUsage();
        completeWaiters();
        if (schemas.isLeader() && storingIds.isComplete()) {
            storingIds = usedIds.store(catalog.highestIds());
        }
        read(ofTurn);
    }

    /** Stores the IDs in the whole log, including those that an earlier version, a mirror link or another registry wrote. */
    void storeUsedIds() {
        if (schemas.isLeader()) {
            catchUp().onSuccess(caughtUp -> usedIds.store(catalog.highestIds()));
        }
    }

    /** Counts the catalog twice: any broker can become the registry's coordinator, which has a catalog of its own. */
    private void updateHeapUsage() {
        heap.add(2 * catalog.heapBytes() - heap.usedBytes());
    }

    private void completeWaiters() {
        waiting.removeIf(waiter -> {
            boolean reached = waiter.offset <= nextOffset;
            if (reached) {
                isLoaded = true;
                waiter.caughtUp.tryComplete(true);
            }
            return reached || waiter.caughtUp.future().isComplete();
        });
    }

    // ---- catching up

    /**
     * Waits until this replica has everything that was committed at the time of the call.
     *
     * @return whether it caught up; false if the log was unreadable for too long
     */
    Future<Boolean> catchUp() {
        if (followedTopicId == null && topic() == null) {
            return Future.succeededFuture(true);
        }
        Promise<Boolean> caughtUp = ((ContextInternal) vertx.getOrCreateContext()).promise();
        long timer = vertx.setTimer(TIMEOUT_MS, late -> caughtUp.tryComplete(false));
        context.runOnContext(ignored -> {
            follow();
            if (followedTopicId == null) {
                caughtUp.tryComplete(true);
            } else {
                arriving.add(new Waiter(caughtUp));
                requestHighWatermark();
            }
        });
        return caughtUp.future().onComplete(done -> vertx.cancelTimer(timer));
    }

    /** Keeps one request in flight, shared by all callers that were waiting when it was sent. */
    private void requestHighWatermark() {
        if (isRequestInFlight || arriving.isEmpty()) {
            return;
        }
        isRequestInFlight = true;
        List<Waiter> group = List.copyOf(arriving);
        arriving.clear();
        schemas.highWatermark()
                .onComplete(answer -> context.runOnContext(ignored -> {
                    isRequestInFlight = false;
                    if (answer.succeeded() && answer.result() instanceof Outcome.Done<Long> end) {
                        group.forEach(waiter -> waiter.offset = end.value());
                        waiting.addAll(group);
                        completeWaiters();
                        requestHighWatermark();
                    } else {
                        group.stream()
                                .filter(waiter -> !waiter.caughtUp.future().isComplete())
                                .forEach(arriving::add);
                        vertx.setTimer(RETRY_MS, timer -> requestHighWatermark());
                    }
                }));
    }
}

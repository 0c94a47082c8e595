package io.millrace.http.stream;

import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.consumers.ConsumerMessages;
import io.millrace.http.consumers.InternalConsumerClient;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.RecordTexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a topic to one client as a group member, reading its assigned partitions from the committed offsets. Records
 * written to the connection are committed before more are read, so a disconnected client resumes there on any broker.
 *
 * <p>Owned by the connection's event loop. Nothing is read while the client is behind. If the group coordinator moves,
 * the stream rejoins at the new one.
 */
final class GroupStream {
    private static final Logger log = LoggerFactory.getLogger(GroupStream.class);
    private static final int READ_BYTES = 256 << 10;
    private static final long WAIT_MS = 10_000;
    private static final long PAUSE_MS = 500;
    /**
     * The keep-alive interval. It prevents the consumer from expiring as if its broker had failed, even while the
     * client is behind.
     */
    private static final long KEEP_ALIVE_MS = 10_000;
    /** Transient errors, after which the stream rejoins. */
    private static final Set<Integer> TRANSIENT_ERRORS = Set.of(
            ProblemCode.CONSUMER_NOT_FOUND.code(),
            ProblemCode.NO_COORDINATOR.code(),
            ProblemCode.NO_LEADER.code(),
            ProblemCode.ILLEGAL_STATE.code(),
            ProblemCode.RETRIABLE.code(),
            ProblemCode.NODE_NOT_AVAILABLE.code(),
            ProblemCode.NOT_READY.code(),
            ProblemCode.OUT_OF_MEMORY.code(),
            ProblemCode.TIMED_OUT.code());

    private final Vertx vertx;
    private final Context context;
    private final InternalConsumerClient consumers;
    private final StreamSink sink;
    private final String groupId;
    private final String topic;
    private final JsonObject settings;
    /** The name of the current consumer, or empty until it has joined. */
    private String name = "";
    /** A previous consumer that must leave the group to free its partitions, or empty if there is none. */
    private String previousName = "";

    private final Backlog backlog;
    private long keepAliveTimer = -1;
    private boolean reading;
    private boolean ended;

    GroupStream(
            Vertx vertx,
            InternalConsumerClient consumers,
            StreamSink sink,
            String groupId,
            String topic,
            EmbeddedFormat format,
            String from,
            HttpMemory memory) {
        this.backlog = new Backlog(memory);
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.consumers = consumers;
        this.sink = sink;
        this.groupId = groupId;
        this.topic = topic;
        this.settings = new JsonObject()
                .put("format", format.lowerName())
                .put("auto.offset.reset", from)
                .put("enable.auto.commit", false);
    }

    void begin() {
        sink.onDrain(this::read);
        keepAliveTimer = vertx.setPeriodic(KEEP_ALIVE_MS, due -> {
            if (!name.isEmpty()) {
                consumers
                        .keepAlive(groupId, name)
                        .onFailure(unheard ->
                                log.debug("Failed to keep the consumer of a stream alive: {}", unheard.getMessage()));
            }
        });
        join();
    }

    /** Ends the stream and leaves the group. Returns false if it had already ended. */
    boolean end() {
        boolean first = !ended;
        ended = true;
        vertx.cancelTimer(keepAliveTimer);
        backlog.clear();
        if (first) {
            giveUp();
            leave().onFailure(
                            failure -> log.info("Failed to leave group {} cleanly: {}", groupId, failure.getMessage()));
        }
        return first;
    }

    /** Uncommitted records are read again by the partitions' next owner. */
    private void giveUp() {
        previousName = name.isEmpty() ? previousName : name;
        name = "";
    }

    /**
     * Tells the current coordinator that the previous consumer has left, so that it does not wait for the session
     * timeout.
     */
    private Future<Void> leave() {
        if (previousName.isEmpty()) {
            return Future.succeededFuture();
        }
        String left = previousName;
        return awaitReply(consumers.delete(groupId, left))
                .recover(failure -> codeOf(failure) == ProblemCode.CONSUMER_NOT_FOUND.code()
                        ? Future.succeededFuture(ApiReply.noContent())
                        : Future.failedFuture(failure))
                .map(gone -> {
                    previousName = "";
                    return null;
                });
    }

    private void join() {
        if (ended) {
            return;
        }
        leave().compose(free -> awaitReply(consumers.create(groupId, settings)))
                .compose(created -> {
                    name = created.bodyAs(ConsumerMessages.CreatedConsumer.class)
                            .instanceId();
                    return awaitReply(consumers.subscribe(groupId, name, topic));
                })
                .compose(subscribed -> awaitReply(consumers.commit(
                        groupId, name))) // Commits the initial offsets, so that the next owner resumes there.
                .onSuccess(joined -> {
                    if (ended) {
                        giveUp();
                        leave().onFailure(failure ->
                                log.info("Failed to leave group {} cleanly: {}", groupId, failure.getMessage()));
                    }
                    read();
                })
                .onFailure(this::rejoin);
    }

    /** Returns a successful response on this stream's event loop, because consumers respond on their own. */
    private Future<ApiReply> awaitReply(Future<ApiReply> asked) {
        Promise<ApiReply> here = Promise.promise();
        asked.onComplete(answer -> context.runOnContext(ignored -> here.handle(answer)));
        return here.future().compose(GroupStream::requireSuccess);
    }

    private static Future<ApiReply> requireSuccess(ApiReply reply) {
        if (reply.status() < 300) {
            return Future.succeededFuture(reply);
        }
        JsonObject problem = reply.body().toJsonObject();
        int code = problem.getInteger("error_code");
        for (ProblemCode known : ProblemCode.values()) {
            if (known.code() == code) {
                return Future.failedFuture(new RequestRejectedException(known, problem.getString("detail")));
            }
        }
        return Future.failedFuture(new RequestRejectedException(ProblemCode.INTERNAL, problem.getString("detail")));
    }

    private void rejoin(Throwable failure) {
        reading = false;
        if (ended) {
            return;
        }
        if (!TRANSIENT_ERRORS.contains(codeOf(failure))) {
            sink.fail(String.valueOf(failure.getMessage()));
            return;
        }
        log.info("A stream is rejoining group {}: {}", groupId, failure.getMessage());
        giveUp();
        vertx.setTimer(PAUSE_MS, again -> join());
    }

    /** Returns the error code of a rejection, or 0 for any other failure. */
    private static int codeOf(Throwable failure) {
        return failure instanceof RequestRejectedException refused
                ? refused.problem().code().code()
                : 0;
    }

    private void read() {
        if (ended || reading || name.isEmpty() || sink.isFull()) {
            return;
        }
        backlog.clear();
        reading = true;
        awaitReply(consumers.records(groupId, name, WAIT_MS, READ_BYTES))
                .compose(found -> send(found.body()))
                .onSuccess(sent -> {
                    reading = false;
                    read();
                })
                .onFailure(this::rejoin);
    }

    private Future<?> send(Buffer found) {
        if (ended) {
            return Future.succeededFuture();
        }
        List<RecordTexts.Text> records = RecordTexts.of(found);
        if (records.isEmpty()) {
            sink.keepAlive();
            return Future.succeededFuture();
        }
        if (!backlog.tryReserve(found.length())) {
            // None of it is committed, so the group reads it again.
            return Future.failedFuture(new RequestRejectedException(
                    ProblemCode.RETRIABLE, "Slow streams are using a fifth of http.max.buffered.bytes."));
        }
        Future<Void> sent = Future.succeededFuture();
        for (RecordTexts.Text record : records) {
            sent = sink.send(record.partition() + ":" + (record.offset() + 1), record.json());
        }
        return sent.compose(last -> awaitReply(consumers.commit(groupId, name))); // Undelivered records are read again.
    }
}

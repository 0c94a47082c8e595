package io.millrace.http.stream;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.http.StreamRoute;
import io.millrace.http.proxy.ProduceReply;
import io.millrace.http.proxy.ProduceResource;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.ExpiryCheck;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.spec.Param;
import io.millrace.metadata.service.TopicAutoCreation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;

/** Produces an unbounded stream of JSON Lines to a topic. Thread-safe because it has no mutable state. */
public final class BulkResource {
    private static final int MAX_LINE_BYTES = 2 << 20;

    private final TopicAutoCreation topics;
    private final RecordProducer producer;
    private final HttpMemory memory;
    private final int maxLineBytes;

    public BulkResource(TopicAutoCreation topics, RecordProducer producer, HttpMemory memory, int maxBodyBytes) {
        this.topics = topics;
        this.producer = producer;
        this.memory = memory;
        this.maxLineBytes = Math.min(maxBodyBytes, MAX_LINE_BYTES);
    }

    public void addTo(RouteTable.Builder routes) {
        routes
                .post("/topics/{topic}", onTopic(WRITE), "Produces a stream of records")
                .query(Param.oneOf(
                        "format",
                        "Embedded format of keys and values. The binary format uses base64",
                        "json",
                        "text",
                        "binary"))
                .query(ExpiryCheck.ALLOW_EXPIRED)
                .consumes(MediaTypes.NDJSON)
                .accepts(RecordShapes.ProducerRecord.class)
                .produces(MediaTypes.NDJSON)
                .returns(ProduceReply.Appended.class)
                .returns(ProduceReply.Failed.class)
                .stream(this::produce);
    }

    private void produce(RoutingContext context) {
        ProduceResource.rejectIdempotencyKey(context.request().getHeader("idempotency-key"));
        String format = context.queryParams().get("format");
        EmbeddedFormat embedded = format == null ? EmbeddedFormat.JSON : EmbeddedFormat.named(format);
        if (embedded.hasSchema()) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "NDJSON supports only the json, binary and text formats. Send " + format + " records as "
                            + embedded.mediaType() + ".");
        }
        boolean allowsExpired = new QueryParameters(context.queryParams()::get).flag(ExpiryCheck.ALLOW_EXPIRED.name());
        int reservedBytes = BulkProduce.reservedBytes(maxLineBytes);
        memory.reserveOrReject(reservedBytes);
        HttpServerRequest request = context.request().pause();
        String name = context.pathParam("topic");
        CallerPermissions callerPermissions = StreamRoute.permissions(context);
        Future.succeededFuture()
                .compose(read -> topics.findOrCreate(name, () -> callerPermissions.requireCreation(name)))
                .map(Problems::valueOf)
                .map(topic -> new BulkProduce(
                        request,
                        producer,
                        topic,
                        producer.expiryCheck(topic, allowsExpired),
                        embedded,
                        memory,
                        maxLineBytes))
                .onSuccess(stream -> {
                    context.put(StreamRoute.END, (Consumer<String>) stream::abortUnauthorized);
                    stream.begin(reservedBytes);
                    request.resume();
                })
                .onFailure(failure -> {
                    memory.release(reservedBytes);
                    context.fail(failure);
                });
    }
}

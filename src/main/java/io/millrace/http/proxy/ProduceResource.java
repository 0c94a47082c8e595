package io.millrace.http.proxy;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.common.Outcome;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.ErrorFormat;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.StrimziValidation;
import io.millrace.http.decoding.EncodedRecords;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.SchemaFields;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.ExpiryCheck;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.RecordParser;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.http.records.RecordShapes;
import io.millrace.http.records.ScheduleFields;
import io.millrace.http.spec.Param;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.TopicAutoCreation;
import io.millrace.metadata.topic.ScheduleTopics;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Produces records to a topic or one of its partitions. Thread-safe because it has no mutable state. */
public final class ProduceResource {
    private static final Param TOPIC_SCHEMAS = Param.flag(
            "topic_schemas",
            "Whether to encode with the subjects in the topic's key.schema.subject and value.schema.subject, and write no schema ID");

    private static final Logger log = LoggerFactory.getLogger(ProduceResource.class);

    private final TopicAutoCreation topics;
    private final RecordProducer producer;
    private final PayloadCodec codec;
    private final HttpMemory memory;
    private final ClusterView cluster;

    public ProduceResource(
            TopicAutoCreation topics,
            RecordProducer producer,
            PayloadCodec codec,
            ClusterView cluster,
            HttpMemory memory) {
        this.cluster = cluster;
        this.codec = codec;
        this.memory = memory;
        this.topics = topics;
        this.producer = producer;
    }

    public void addTo(RouteTable.Builder routes) {
        UnaryOperator<RouteDeclaration> produces = route -> RecordShapes.acceptsRecords(route)
                .query(Param.flag("async", "Whether to respond before the records are written"))
                .query(ExpiryCheck.ALLOW_EXPIRED, TOPIC_SCHEMAS)
                .produces(MediaTypes.KAFKA_V2)
                .returns(ProduceReply.class)
                .status(ProduceReply.PARTIAL_STATUS)
                .returns(ProduceReply.class)
                .returns(Void.class);
        routes.post(
                        "/topics/{topic}",
                        onTopic(WRITE),
                        "Produces records. For an NDJSON body, the response streams one result per line")
                .operationId("send")
                .with(produces)
                .handleRaw(request -> produce(request, Optional.empty()));
        routes.post("/topics/{topic}/partitions/{partition}", onTopic(WRITE), "Produces records to one partition")
                .operationId("sendToPartition")
                .with(produces)
                .handleRaw(this::produceToPartition);
    }

    /** A client that sends the header retries its requests, and would store records twice. */
    public static void rejectIdempotencyKey(@Nullable String key) {
        if (key != null) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_REQUEST,
                    "This route does not support Idempotency-Key. Nothing was stored. Send the records to"
                            + " /api/v1/topics/{topic}/batch, or remove the header.");
        }
    }

    private Future<ApiReply> produceToPartition(ApiRequest request) {
        return produce(request, Optional.of(request.pathNumber("partition", ProblemCode.PARTITION_NOT_FOUND)));
    }

    private Future<ApiReply> produce(ApiRequest request, Optional<Integer> partition) {
        rejectIdempotencyKey(request.headers().get("idempotency-key"));
        EmbeddedFormat format = EmbeddedFormat.ofBody(request.mediaType());
        boolean async = request.queryFlag("async");
        boolean valuesNeeded = request.errorFormat() == ErrorFormat.STRIMZI;
        ScheduleFields schedule = new ScheduleFields();
        List<IncomingRecord> read = RecordParser.records(request.body().getBytes(), format, valuesNeeded, schedule);
        List<IncomingRecord> records = partition.isEmpty()
                ? read
                : read.stream().map(record -> on(record, partition)).toList();
        SchemaFields schemas =
                format.hasSchema() ? SchemaFields.read(request.body().getBytes()) : SchemaFields.NONE;
        String name = schedule.isUsed() ? scheduleTopic(request) : request.pathParameter("topic");
        Promise<ApiReply> reply = Promise.promise();
        // With async=true, the records outlive their request, so they also account for its body.
        long heapBytes =
                IncomingRecord.heapBytes(records) + (async ? 2L * request.body().length() : 0);
        memory.withParsed(
                        request.body().length(),
                        heapBytes,
                        () -> topics.findOrCreate(
                                        name, () -> request.permissions().requireCreation(name))
                                .map(Problems::valueOf)
                                .compose(topic -> codec.visibleTo(request.permissions())
                                        .encode(
                                                schemaTopic(topic),
                                                subjectConfigs(request, topic),
                                                format,
                                                schemas,
                                                addressedTo(topic, request, records))
                                        .compose(encoded -> produce(topic, encoded, request, async, reply))))
                .onFailure(reply::tryFail);
        return reply.future();
    }

    /** Returns the request's topic if it is a schedule topic, and otherwise its one schedule topic that the caller may write to. */
    private String scheduleTopic(ApiRequest request) {
        String name = request.pathParameter("topic");
        ClusterImage image = cluster.image();
        if (!ScheduleTopics.targetOf(image, name).isEmpty()) {
            return name;
        }
        List<String> visible = image.topicsByName().values().stream()
                .filter(topic -> ScheduleSettings.targetOf(topic.overrides()).equals(name)
                        && request.permissions().canSeeTopic(topic.name()))
                .map(TopicRegistration::name)
                .sorted()
                .toList();
        List<String> writable =
                visible.stream().filter(request.permissions()::mayWrite).toList();
        List<String> found = writable.isEmpty() ? visible : writable;
        if (found.size() != 1) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    found.isEmpty()
                            ? "The records have scheduling fields, but no schedule topic delivers to '" + name
                                    + "'. Create one with: millrace topic create " + name + "-later -c schedule.target="
                                    + name + ". To delay a job of a queue, give it the header deliver-after instead."
                            : "Several schedule topics deliver to '" + name + "', including " + found.get(0) + " and "
                                    + found.get(1) + ". Produce to one of them.");
        }
        request.permissions().require(RoutePermission.onTopic(WRITE, found.get(0)));
        return found.get(0);
    }

    /** The partitions in a request are those of the topic in its path, even if its records go to a schedule topic. */
    private List<IncomingRecord> addressedTo(
            TopicRegistration topic, ApiRequest request, List<IncomingRecord> records) {
        return topic.name().equals(request.pathParameter("topic"))
                ? records
                : records.stream()
                        .map(record -> ScheduleFields.viaScheduleTopic(
                                record, topic.partitions().size()))
                        .toList();
    }

    /** A scheduled record is read from its target, so its schemas belong to that topic's subjects. */
    public static String schemaTopic(TopicRegistration topic) {
        String target = ScheduleSettings.targetOf(topic.overrides());
        return target.isEmpty() ? topic.name() : target;
    }

    /** The configs count only on request, because HTTP consumers decode only the records that have a schema ID. */
    private Map<String, String> subjectConfigs(ApiRequest request, TopicRegistration topic) {
        return cluster.image()
                .topic(schemaTopic(topic))
                .filter(read -> request.queryFlag(TOPIC_SCHEMAS.name()))
                .map(TopicRegistration::overrides)
                .orElse(Map.of());
    }

    /** Completes when the records are written, which can be after the reply. */
    private Future<?> produce(
            TopicRegistration topic,
            EncodedRecords records,
            ApiRequest request,
            boolean async,
            Promise<ApiReply> reply) {
        producer.expiryCheck(topic, request.queryFlag(ExpiryCheck.ALLOW_EXPIRED.name()))
                .require(records.records());
        Future<List<Outcome<RecordLocation>>> produced = producer.produce(topic, records.records());
        if (async) {
            reply.complete(ApiReply.noContent());
            return produced.onSuccess(outcomes -> logErrors(topic, outcomes));
        }
        return produced.map(outcomes -> ProduceReply.of(topic, records, outcomes, request))
                .onSuccess(reply::complete);
    }

    private static IncomingRecord on(IncomingRecord record, Optional<Integer> partition) {
        if (record.partition().isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.UNKNOWN_FIELD,
                    "The partition is specified both in the path and in a record. Remove one of them.",
                    StrimziValidation.unknownProperty("partition"));
        }
        return new IncomingRecord(partition, record.timestampMs(), record.key(), record.value(), record.headers());
    }

    /** No client waits for these outcomes, so errors can only be logged. */
    private static void logErrors(TopicRegistration topic, List<Outcome<RecordLocation>> outcomes) {
        outcomes.stream()
                .filter(Outcome.Refused.class::isInstance)
                .findFirst()
                .ifPresent(refused -> log.warn(
                        "{}: records produced with async=true were rejected: {}",
                        topic.name(),
                        refused.error().message()));
    }
}

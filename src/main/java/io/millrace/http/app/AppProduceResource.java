package io.millrace.http.app;

import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.WRITE;

import io.millrace.common.EpochSeconds;
import io.millrace.common.Outcome;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RouteTable;
import io.millrace.http.app.ProduceShapes.NewRecords;
import io.millrace.http.app.ProduceShapes.ProducedBatch;
import io.millrace.http.app.ProduceShapes.ProducedRecord;
import io.millrace.http.cluster.RoutedProducers;
import io.millrace.http.cluster.RoutedProducers.LastBatch;
import io.millrace.http.decoding.EncodedRecords;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.SchemaFields;
import io.millrace.http.proxy.ProduceResource;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.ExpiryCheck;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.ProduceBatch;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RecordProducer.RecordLocation;
import io.millrace.http.records.RecordSyntax;
import io.millrace.http.records.RequestIdentity;
import io.millrace.http.spec.Param;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.delay.DelayHeaders;
import io.millrace.log.record.delay.InvalidHeaderException;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.TopicAutoCreation;
import io.vertx.core.Future;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The produce routes of the application API. Thread-safe because it has no mutable state. */
public final class AppProduceResource {
    static final String BATCH_PATH = "/api/v1/topics/{topic}/batch";

    private static final String REPLAYED = "Idempotent-Replayed";
    private static final Param IDEMPOTENCY_KEY = Param.text(
            "Idempotency-Key",
            "A unique name for this request, such as a UUID. A retry with the same key stores the records only once,"
                    + " on any broker, within `producer.id.expiration.ms` (24 hours by default). Its response has the header"
                    + " `" + REPLAYED + ": true`");
    private static final Param ENCODE = Param.flag(
            "encode",
            "Whether to serialize JSON with the topic's latest value schema, and its key schema if it has one");
    private static final String OUTCOMES =
            " With 200, every record is stored with acks=all. With 4xx, the request stored"
                    + " nothing. With 5xx or no response, records may be stored, so retry with the same `Idempotency-Key`.";

    private final TopicAutoCreation topics;
    private final RecordProducer producer;
    private final RoutedProducers producerStates;
    private final BatchValidation validation;
    private final PayloadCodec codec;
    private final HttpMemory memory;

    public AppProduceResource(
            TopicAutoCreation topics,
            RecordProducer producer,
            RoutedProducers producerStates,
            BatchValidation validation,
            PayloadCodec codec,
            HttpMemory memory) {
        this.topics = topics;
        this.producer = producer;
        this.producerStates = producerStates;
        this.validation = validation;
        this.codec = codec;
        this.memory = memory;
    }

    public void addTo(RouteTable.Builder routes) {
        UnaryOperator<RouteDeclaration> produces = route ->
                route.application().headers(IDEMPOTENCY_KEY).query(ENCODE).query(ExpiryCheck.ALLOW_EXPIRED);
        routes.post("/api/v1/topics/{topic}/records", onTopic(WRITE), "Produces one record")
                .with(produces)
                .description(
                        "The request body is the record's value. JSON is validated and stored as UTF-8, and any other"
                                + " body is stored unchanged." + OUTCOMES)
                .query(SingleRecordParser.PARAMETERS)
                .requestExample("{\"total\":19.90}")
                .accepts(Object.class)
                .consumes("text/plain", MediaTypes.BYTES)
                .requestExample("Order 17 has shipped")
                .accepts(byte[].class)
                .responseExample("{\"partition\":2,\"offset\":41}")
                .returns(ProducedRecord.class)
                .handleRaw(request -> produce(
                        request,
                        List.of(SingleRecordParser.parse(request, encodes(request))),
                        offsets -> offsets.get(0)));
        routes.post(BATCH_PATH, onTopic(WRITE), "Produces a batch of records")
                .with(produces)
                .description("All records are validated before any is stored. Those of one partition keep their order."
                        + OUTCOMES)
                .requestExample(
                        "{\"records\":[{\"key\":\"c1\",\"value\":{\"total\":19.90},\"headers\":{\"region\":\"eu\"}},"
                                + "{\"key\":\"c2\",\"value_base64\":\"AAEC\"}]}")
                .accepts(NewRecords.class)
                .responseExample("{\"offsets\":[{\"partition\":2,\"offset\":42},{\"partition\":0,\"offset\":7}]}")
                .returns(ProducedBatch.class)
                .handleRaw(request -> produce(request, parseBatch(request), ProducedBatch::new));
    }

    private static boolean encodes(ApiRequest request) {
        return request.queryFlag(ENCODE.name());
    }

    private static List<IncomingRecord> parseBatch(ApiRequest request) {
        if (request.mediaType().startsWith(MediaTypes.KAFKA)
                || request.mediaType().equals(MediaTypes.NDJSON)) {
            throw new RequestRejectedException(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                    "This route takes application/json. Send '" + request.mediaType() + "' to /topics/{topic}.");
        }
        return BatchParser.parse(request.body().getBytes(), encodes(request));
    }

    private Future<ApiReply> produce(
            ApiRequest request, List<IncomingRecord> records, Function<List<ProducedRecord>, Object> body) {
        requireMilliseconds(records);
        rejectDelayInHttpHeader(request);
        Optional<IdempotencyKey> key =
                Optional.ofNullable(request.headers().get("idempotency-key")).map(IdempotencyKey::parse);
        String name = request.pathParameter("topic");
        return memory.withParsed(
                request.body().length(),
                IncomingRecord.heapBytes(records),
                () -> topics.findOrCreate(name, () -> request.permissions().requireCreation(name))
                        .map(Problems::valueOf)
                        .compose(topic -> {
                            if (topic.isView()) {
                                throw new RequestRejectedException(
                                        ProblemCode.UNPROCESSABLE, topic.viewMessage("produce to"));
                            }
                            if (ScheduleSettings.targetOf(topic.overrides()).isEmpty()) {
                                requireValidDelays(records);
                            }
                            Future<Attempt> identified = key.map(present -> identify(request, topic, present, records))
                                    .orElse(Future.succeededFuture(Attempt.WITHOUT_KEY));
                            return identified
                                    .map(attempt -> requireRetained(request, topic, records, attempt))
                                    .compose(attempt -> encode(request, topic, records)
                                            .compose(encoded -> append(topic, encoded, attempt))
                                            .map(outcomes -> attempt.mark(ProduceStatus.reply(outcomes, body))));
                        }));
    }

    /** A retry gets the result of its first attempt, even if the records have expired since. */
    private Attempt requireRetained(
            ApiRequest request, TopicRegistration topic, List<IncomingRecord> records, Attempt attempt) {
        producer.expiryCheck(topic, request.queryFlag(ExpiryCheck.ALLOW_EXPIRED.name()) || attempt.isRetry())
                .require(records);
        return attempt;
    }

    /** A timestamp in seconds would date its record to January 1970, and retention could delete it at once. */
    private static void requireMilliseconds(List<IncomingRecord> records) {
        for (int index = 0; index < records.size(); index++) {
            long timestamp = records.get(index).timestampMs();
            if (EpochSeconds.isPlausible(timestamp)) {
                throw RecordSyntax.inRecord(
                        index,
                        new Problem(
                                ProblemCode.BAD_RECORD,
                                "Timestamps are in milliseconds, so %s is in January 1970. Did you mean %s? Write it as %s."
                                        .formatted(timestamp, Instant.ofEpochSecond(timestamp), timestamp * 1_000)));
            }
        }
    }

    /** It would be ignored, and the job would run at once. */
    private static void rejectDelayInHttpHeader(ApiRequest request) {
        for (String name : List.of(DelayHeaders.AFTER, DelayHeaders.AT)) {
            if (request.headers().get(name) != null) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        name + " is a header of the record, not of the request. Send it as ?header=" + name
                                + "=VALUE, or in the 'headers' of a batch's record.");
            }
        }
    }

    /** Such a job would fail only when a worker reaches it, or run at the wrong time. A schedule topic has its own validation. */
    private static void requireValidDelays(List<IncomingRecord> records) {
        for (int index = 0; index < records.size(); index++) {
            try {
                for (RecordHeader header : records.get(index).headers()) {
                    DelayHeaders.rejectIgnoredByJobs(header.key());
                }
                DelayHeaders.jobDueMs(records.get(index).headers(), 0);
            } catch (InvalidHeaderException invalid) {
                throw RecordSyntax.inRecord(
                        index, new Problem(ProblemCode.BAD_RECORD, String.valueOf(invalid.getMessage())));
            }
        }
    }

    /** @param isRetry whether an earlier attempt has stored any of the records */
    private record Attempt(Optional<RequestIdentity> identity, boolean isRetry) {
        static final Attempt WITHOUT_KEY = new Attempt(Optional.empty(), false);

        ApiReply mark(ApiReply reply) {
            return isRetry && reply.status() == HttpURLConnection.HTTP_OK ? reply.withHeader(REPLAYED, "true") : reply;
        }
    }

    /**
     * A log detects a retry by itself, but only in its own partition. An earlier request can have written to others if
     * it had different records, or if partitions were added since.
     */
    private Future<Attempt> identify(
            ApiRequest request, TopicRegistration topic, IdempotencyKey key, List<IncomingRecord> records) {
        String principal = request.permissions().caller().principal();
        RequestIdentity first = RequestIdentity.of(
                principal, key.bare(), records, topic.partitions().size());
        boolean dependsOnCount =
                records.stream().anyMatch(record -> record.partition().isEmpty());
        Future<Attempt> attempt = Future.succeededFuture(new Attempt(Optional.of(first), false));
        for (String spelling : key.spellings()) {
            RequestIdentity candidate = first.withKey(principal, spelling);
            attempt = attempt.compose(known -> known.isRetry()
                    ? Future.succeededFuture(known)
                    : producerStates
                            .find(topic, candidate.producerId(0), dependsOnCount)
                            .map(outcome -> outcome.orElseThrow(error -> lookupFailure(error.message())))
                            .map(earlier -> earlier.isEmpty() ? known : retry(topic, key, candidate, earlier)));
        }
        return attempt;
    }

    private static Attempt retry(
            TopicRegistration topic, IdempotencyKey key, RequestIdentity first, List<LastBatch> earlier) {
        RequestIdentity identity = first.after(earlier)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.IDEMPOTENCY_KEY_REUSED,
                        "The Idempotency-Key '" + key.bare() + "' was already used for different records in topic '"
                                + topic.name()
                                + "'. Use a new key for each request, and the same records for each retry."));
        if (identity.partitionCount() > first.partitionCount()) {
            throw lookupFailure("This broker does not know the topic's new partitions yet.");
        }
        return new Attempt(Optional.of(identity), true);
    }

    private static RequestRejectedException lookupFailure(String cause) {
        return new RequestRejectedException(
                ProblemCode.NOT_ACKNOWLEDGED,
                "Failed to check for an earlier attempt: " + EmbeddedMessage.asSentence(cause)
                        + " Retry with the same Idempotency-Key.");
    }

    /** The format only has to be one with schemas, because the registered schema determines the serialization. */
    private Future<List<IncomingRecord>> encode(
            ApiRequest request, TopicRegistration topic, List<IncomingRecord> records) {
        return encodes(request)
                ? codec.visibleTo(request.permissions())
                        .encode(
                                ProduceResource.schemaTopic(topic),
                                Map.of(),
                                EmbeddedFormat.AVRO,
                                SchemaFields.NONE,
                                records)
                        .map(EncodedRecords::records)
                : Future.succeededFuture(records);
    }

    private Future<List<Outcome<RecordLocation>>> append(
            TopicRegistration topic, List<IncomingRecord> records, Attempt attempt) {
        List<ProduceBatch> batches = producer.batches(topic, records, attempt.identity());
        return validation
                .validate(topic, batches)
                .compose(valid -> attempt.identity().isPresent()
                        ? producer.appendWithoutGaps(topic, batches, attempt.isRetry())
                        : producer.append(topic, batches));
    }
}

package io.millrace.feature.queues.http.share;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.service.AcquiredRecords;
import io.millrace.feature.queues.service.RangeAcknowledgement;
import io.millrace.feature.queues.service.ShareConsumer;
import io.millrace.http.ApiRequest;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.consumers.ConsumerResource;
import io.millrace.http.consumers.HttpConsumerType;
import io.millrace.http.consumers.OffsetConsumerType;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Range;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.security.access.Operation;
import io.millrace.service.hosted.HostedConsumer;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Translates the configs, records and acknowledgements of HTTP share consumers. Thread-safe because it has no mutable state. */
public record ShareConsumerType(ShareConsumer.Dependencies dependencies, PayloadCodec codec, HttpMemory memory)
        implements HttpConsumerType {
    private static final int DEFAULT_RECORDS = 500;
    private static final int MAX_RECORDS = 10_000;

    /** Records beyond the limit have to be fetched again, so it leaves room for JSON and decompression. */
    private static final int MIN_RESPONSE_LIMIT_BYTES = 4 << 20;

    /** A request to create a share consumer. {@code id} is ignored, as for other consumers. */
    record NewShareConsumer(
            @Nullable String type,
            @Nullable String id,
            @Nullable String name,
            @Nullable String format,

            @JsonProperty("consumer.request.timeout.ms") @Range(min = 1, max = 600_000) @Nullable
            Integer timeoutMs,

            @JsonProperty("max.poll.records") @Range(min = 1, max = MAX_RECORDS) @Nullable
            Integer maxPollRecords,

            @JsonProperty("auto.offset.reset") @Nullable String offsetReset,
            @JsonProperty("isolation.level") @Nullable String isolation) {}

    record AcknowledgeRequest(List<AcknowledgedRange> acknowledgements) {}

    record AcknowledgedRange(
            String topic,
            @Range(min = 0) int partition,
            @Range(min = 0) long offset,

            @Doc("The last offset of a range, inclusive") @Nullable
            Long lastOffset,

            @OneOf({"accept", "release", "reject", "renew"}) String type,

            @Doc("The backoff of a release") @Range(min = 0, max = Acknowledgement.MAX_BACKOFF_MS) @Nullable
            Long delayMs,

            @Doc("The error that a rejection, or the last release, writes to the DLQ") @Nullable
            String reason) {}

    record AcknowledgeResult(
            @Doc("The duration of an acquisition lock") int lockMs) {}

    @Override
    public String name() {
        return ShareConsumer.TYPE;
    }

    @Override
    public HostedConsumer create(HostedConsumer.Identity identity) {
        NewShareConsumer config = RequestBodies.bind(identity.config().toBuffer(), NewShareConsumer.class, false);
        HostedConsumer.PollSettings settings = OffsetConsumerType.pollSettings(config.format(), config.timeoutMs());
        if (config.offsetReset() != null || config.isolation() != null) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_CONSUMER_CONFIG,
                    "For share groups, the offset reset policy and the isolation level are group configs. Set"
                            + " share.auto.offset.reset and share.isolation.level with kafka-configs --entity-type groups.");
        }
        return new ShareConsumer(
                identity,
                settings,
                Objects.requireNonNullElse(config.maxPollRecords(), DEFAULT_RECORDS),
                dependencies,
                canSee -> converter(EmbeddedFormat.named(settings.format()), canSee));
    }

    /** A fetch is limited by the size of its batches, which can decompress to any size. */
    private AcquiredRecords.Converter converter(EmbeddedFormat format, Predicate<String> canSee) {
        RecordFormatConverter converter = new RecordFormatConverter(codec.restrictedTo(canSee), format);
        return (partitions, topicNames, maxBytes) -> memory.withReservation(reservation -> {
            AcquiredRecordArray found = new AcquiredRecordArray(
                    format, converter, Math.max(maxBytes, MIN_RESPONSE_LIMIT_BYTES), reservation);
            Future<Void> schemas =
                    format.hasSchema() ? converter.fetch(found.missingSchemas(partitions)) : Future.succeededFuture();
            return schemas.map(loaded -> {
                partitions.forEach(partition -> found.add(topicNames.apply(partition.partitionId()), partition));
                return found;
            });
        });
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, ConsumerResource resource) {
        routes.post(
                        ConsumerResource.INSTANCE + "/acknowledgements",
                        RequiredPermissions.onGroup(Operation.READ),
                        "Accepts, releases, rejects or renews the records that a share consumer has acquired")
                .operationId("acknowledge")
                .via(resource.owned("consumer-acknowledge"))
                .accepts(AcknowledgeRequest.class)
                .produces(MediaTypes.KAFKA_V2)
                .handle(AcknowledgeResult.class, request -> acknowledge(resource.find(request), request));
    }

    private static Future<AcknowledgeResult> acknowledge(HostedConsumer consumer, ApiRequest request) {
        if (!(consumer instanceof ShareConsumer share)) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "Consumer '" + consumer.name()
                            + "' commits offsets. Only consumers created with \"type\":\"share\" can acknowledge records.");
        }
        return share.acknowledge(request.bodyAs(AcknowledgeRequest.class).acknowledgements().stream()
                        .map(range -> new RangeAcknowledgement(
                                new TopicPartition(range.topic(), range.partition()),
                                range.offset(),
                                Objects.requireNonNullElse(range.lastOffset(), range.offset()),
                                type(range.type()),
                                Objects.requireNonNullElse(range.delayMs(), Acknowledgement.AS_CONFIGURED),
                                Objects.requireNonNullElse(range.reason(), "")))
                        .toList())
                .map(AcknowledgeResult::new);
    }

    private static AcknowledgeType type(String name) {
        return switch (name) {
            case "accept" -> AcknowledgeType.ACCEPT;
            case "release" -> AcknowledgeType.RELEASE;
            case "reject" -> AcknowledgeType.REJECT;
            case "renew" -> AcknowledgeType.RENEW;
            default ->
                throw new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "Unknown acknowledgement type '" + name + "'. Valid values: accept, release, reject, renew.");
        };
    }
}

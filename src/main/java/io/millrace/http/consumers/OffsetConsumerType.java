package io.millrace.http.consumers;

import static java.util.Objects.requireNonNullElse;

import io.millrace.http.HttpMemory;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.consumers.ConsumerMessages.NewConsumer;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.service.consume.ReadLimits;
import io.millrace.service.hosted.ConsumerSettings;
import io.millrace.service.hosted.ConsumerSettings.OffsetReset;
import io.millrace.service.hosted.HostedConsumer;
import io.millrace.service.hosted.OffsetConsumer;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Creates the consumers that commit offsets from the configs of the REST proxies. Thread-safe because it has no mutable state. */
public record OffsetConsumerType(
        OffsetConsumer.Dependencies dependencies, RoutedReads reads, PayloadCodec codec, HttpMemory memory)
        implements HttpConsumerType {
    /** The default of Confluent's REST proxy. Clients that poll in a loop rely on a prompt response. */
    private static final int DEFAULT_TIMEOUT_MS = 1_000;

    @Override
    public String name() {
        return DEFAULT;
    }

    @Override
    public HostedConsumer create(HostedConsumer.Identity identity) {
        ConsumerSettings settings = settings(identity.config());
        EmbeddedFormat format = EmbeddedFormat.named(settings.poll().format());
        return new OffsetConsumer(
                identity,
                settings,
                dependencies,
                (positions, canSee) -> new ConsumerFetcher(
                        settings,
                        positions,
                        reads,
                        new RecordFormatConverter(codec.restrictedTo(canSee), format),
                        memory));
    }

    /** Parses the body of a create request. Numbers and booleans may be quoted, as REST proxy clients send them. */
    private static ConsumerSettings settings(JsonObject json) {
        NewConsumer body = RequestBodies.bind(json.toBuffer(), NewConsumer.class, false);
        ConsumerSettings settings = new ConsumerSettings(
                pollSettings(body.format(), body.timeoutMs()),
                reset(requireNonNullElse(body.offsetReset(), "latest")),
                requireNonNullElse(body.enableAutoCommit(), true) && requireNonNullElse(body.autoCommitEnable(), true),
                requireNonNullElse(body.minBytes(), 1),
                isolation(requireNonNullElse(body.isolation(), "read_uncommitted")));
        if (body.maxPollRecords() != null) {
            throw new RequestRejectedException(
                    ProblemCode.UNKNOWN_FIELD,
                    "Only share consumers have the field 'max.poll.records'. Poll with max_bytes instead.");
        }
        return settings;
    }

    /** Validates the fields that the configs of all types have. */
    public static HostedConsumer.PollSettings pollSettings(@Nullable String format, @Nullable Integer timeoutMs) {
        return new HostedConsumer.PollSettings(
                format(requireNonNullElse(format, "binary")).lowerName(),
                requireNonNullElse(timeoutMs, DEFAULT_TIMEOUT_MS));
    }

    private static EmbeddedFormat format(String name) {
        return EmbeddedFormat.find(name.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.UNPROCESSABLE,
                        "Invalid format type. Unknown format '" + name
                                + "'. Valid values: json, binary, text, avro, protobuf, jsonschema.",
                        "Invalid format type."));
    }

    private static OffsetReset reset(String policy) {
        return switch (policy) {
            case "earliest" -> OffsetReset.EARLIEST;
            case "latest" -> OffsetReset.LATEST;
            case "none" -> OffsetReset.NONE;
            default ->
                throw invalidConfig(
                        "auto.offset.reset",
                        policy,
                        "Invalid value `" + policy + "` for configuration auto.offset.reset. "
                                + "The value must be either 'earliest', 'latest' or 'none'.");
        };
    }

    private static FetchIsolation isolation(String level) {
        return ReadLimits.isolation(level)
                .orElseThrow(() -> invalidConfig(
                        "isolation.level", level, "String must be one of: read_committed, read_uncommitted"));
    }

    /** Uses the wording of Kafka's clients, which the REST proxies pass on to theirs. */
    private static RequestRejectedException invalidConfig(String key, String value, String expected) {
        return new RequestRejectedException(
                ProblemCode.BAD_CONSUMER_CONFIG,
                "Invalid value " + value + " for configuration " + key + ": " + expected);
    }
}

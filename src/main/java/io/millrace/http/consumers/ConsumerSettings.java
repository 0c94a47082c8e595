package io.millrace.http.consumers;

import static java.util.Objects.requireNonNullElse;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.consumers.ConsumerMessages.NewConsumer;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.service.consume.ReadLimits;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * The config of an HTTP consumer. Immutable.
 *
 * @param name empty if the broker should generate one
 * @param reset where to start if there is no committed offset
 */
record ConsumerSettings(
        Optional<String> name,
        EmbeddedFormat format,
        OffsetReset reset,
        boolean autoCommit,
        int minBytes,
        int requestTimeoutMs,
        FetchIsolation isolation) {
    /** Kafka's offset reset policies. */
    enum OffsetReset {
        EARLIEST,
        LATEST,
        NONE
    }

    private static final int MAX_NAME_CHARS = 200;
    /** The default of Confluent's REST proxy. Clients that poll in a loop rely on a prompt response. */
    private static final int DEFAULT_TIMEOUT_MS = 1_000;

    /** Parses the body of a create request. Numbers and booleans may be quoted, as REST proxy clients send them. */
    static ConsumerSettings read(JsonObject json) {
        NewConsumer body = RequestBodies.bind(json.toBuffer(), NewConsumer.class, false);
        Optional<String> name = Optional.ofNullable(body.name());
        name.filter(text -> text.isEmpty() || text.length() > MAX_NAME_CHARS).ifPresent(text -> {
            throw invalidConfig("name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        });
        ConsumerSettings settings = new ConsumerSettings(
                name,
                format(requireNonNullElse(body.format(), "binary")),
                reset(requireNonNullElse(body.offsetReset(), "latest")),
                requireNonNullElse(body.enableAutoCommit(), true) && requireNonNullElse(body.autoCommitEnable(), true),
                requireNonNullElse(body.minBytes(), 1),
                requireNonNullElse(body.timeoutMs(), DEFAULT_TIMEOUT_MS),
                isolation(requireNonNullElse(body.isolation(), "read_uncommitted")));
        if (body.maxPollRecords() != null) {
            throw new RequestRejectedException(
                    ProblemCode.UNKNOWN_FIELD,
                    "Only share consumers have the field 'max.poll.records'. Poll with max_bytes instead.");
        }
        return settings;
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
    static RequestRejectedException invalidConfig(String key, String value, String expected) {
        return invalidConfig("Invalid value " + value + " for configuration " + key + ": " + expected);
    }

    static RequestRejectedException invalidConfig(String detail) {
        return new RequestRejectedException(ProblemCode.BAD_CONSUMER_CONFIG, detail);
    }
}

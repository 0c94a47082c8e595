package io.millrace.http.consumers;

import static io.millrace.http.BodySchema.flag;
import static io.millrace.http.BodySchema.number;
import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.quotableFlag;
import static io.millrace.http.BodySchema.text;

import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.partition.service.FetchIsolation;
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

    /** The first auto-commit flag is the Strimzi bridge's. Its synonym and {@code id} are Confluent's. */
    static final BodySchema BODY = object().with("name", text())
            .with("id", text())
            .with("type", oneOf("consumer", "share"))
            .with("max.poll.records", number())
            .with("format", oneOf("binary", "json", "text"))
            .with("auto.offset.reset", oneOf("earliest", "latest", "none"))
            .with("enable.auto.commit", flag())
            .with("auto.commit.enable", quotableFlag())
            .with("fetch.min.bytes", number())
            .with("consumer.request.timeout.ms", number())
            .with("isolation.level", oneOf("read_uncommitted", "read_committed"));

    private static final int MAX_NAME_CHARS = 200;
    /** The default of Confluent's REST proxy. Clients that poll in a loop rely on a prompt response. */
    private static final int DEFAULT_TIMEOUT_MS = 1_000;

    /** Parses the body of a create request. Numbers and booleans may be quoted, as REST proxy clients send them. */
    static ConsumerSettings read(JsonFields body) {
        Optional<String> name = body.text("name");
        name.filter(text -> text.isEmpty() || text.length() > MAX_NAME_CHARS).ifPresent(text -> {
            throw invalidConfig("name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        });
        body.text("type"); // Validated by the hub, which knows the types.
        body.text("id"); // Distinguished the proxy instances of a cluster. The name is enough here, because any broker
        // serves any consumer.
        ConsumerSettings settings = new ConsumerSettings(
                name,
                format(body.text("format").orElse("binary")),
                reset(body.text("auto.offset.reset").orElse("latest")),
                body.flag("enable.auto.commit")
                        .or(() -> body.flag("auto.commit.enable"))
                        .orElse(true),
                body.number("fetch.min.bytes", 1, 1 << 24).orElse(1L).intValue(),
                body.number("consumer.request.timeout.ms", 1, 600_000)
                        .orElse((long) DEFAULT_TIMEOUT_MS)
                        .intValue(),
                isolation(body.text("isolation.level").orElse("read_uncommitted")));
        body.rejectUnknownFields();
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
        return switch (level) {
            case "read_uncommitted" -> FetchIsolation.HIGH_WATERMARK;
            case "read_committed" -> FetchIsolation.LAST_STABLE_OFFSET;
            default ->
                throw invalidConfig(
                        "isolation.level", level, "String must be one of: read_committed, read_uncommitted");
        };
    }

    /** Uses the wording of Kafka's clients, which the REST proxies pass on to theirs. */
    static RequestRejectedException invalidConfig(String key, String value, String expected) {
        return invalidConfig("Invalid value " + value + " for configuration " + key + ": " + expected);
    }

    static RequestRejectedException invalidConfig(String detail) {
        return new RequestRejectedException(ProblemCode.BAD_CONSUMER_CONFIG, detail);
    }
}

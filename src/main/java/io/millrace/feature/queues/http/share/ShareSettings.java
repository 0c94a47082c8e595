package io.millrace.feature.queues.http.share;

import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * The config of an HTTP share consumer. Immutable.
 *
 * @param name empty if the broker should generate one
 * @param maxRecords the maximum number of records per poll
 */
record ShareSettings(Optional<String> name, EmbeddedFormat format, int requestTimeoutMs, int maxRecords) {
    private static final int MAX_NAME_CHARS = 200;
    private static final long DEFAULT_TIMEOUT_MS = 1_000;
    private static final long DEFAULT_RECORDS = 500;
    private static final int MAX_RECORDS = 10_000;

    /** Parses the body of a create request. All other options are group configs. */
    static ShareSettings read(JsonFields body) {
        body.text("type");
        body.text("id"); // Distinguished the proxy instances of a cluster, as for other consumers.
        Optional<String> name = body.text("name");
        name.filter(text -> text.isEmpty() || text.length() > MAX_NAME_CHARS).ifPresent(text -> {
            throw new RequestRejectedException(
                    ProblemCode.BAD_CONSUMER_CONFIG, "name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        });
        String format = body.text("format").orElse("binary");
        ShareSettings settings = new ShareSettings(
                name,
                EmbeddedFormat.find(format.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Unknown format '" + format
                                        + "'. Valid values: json, binary, text, avro, protobuf, jsonschema.")),
                body.number("consumer.request.timeout.ms", 1, 600_000)
                        .orElse(DEFAULT_TIMEOUT_MS)
                        .intValue(),
                body.number("max.poll.records", 1, MAX_RECORDS)
                        .orElse(DEFAULT_RECORDS)
                        .intValue());
        if (body.has("auto.offset.reset") || body.has("isolation.level")) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_CONSUMER_CONFIG,
                    "For share groups, the offset reset policy and the isolation level are group configs. Set"
                            + " share.auto.offset.reset and share.isolation.level with kafka-configs --entity-type groups.");
        }
        body.rejectUnknownFields();
        return settings;
    }
}

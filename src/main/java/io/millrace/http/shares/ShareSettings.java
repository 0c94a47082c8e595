package io.millrace.http.shares;

import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.records.EmbeddedFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * What a client wants of its share consumer. Immutable.
 *
 * @param name empty where the node is to choose one
 * @param maxRecords most records of one poll
 */
record ShareSettings(Optional<String> name, EmbeddedFormat format, int requestTimeoutMs, int maxRecords) {
    private static final int MAX_NAME_CHARS = 200;
    private static final long DEFAULT_TIMEOUT_MS = 1_000;
    private static final long DEFAULT_RECORDS = 500;
    private static final int MAX_RECORDS = 10_000;

    /** The body of a creation; everything else is a setting of the group. */
    static ShareSettings read(JsonFields body) {
        body.text("type");
        body.text("id"); // Told the proxies of a cluster apart, as with other consumers.
        Optional<String> name = body.text("name");
        name.filter(text -> text.isEmpty() || text.length() > MAX_NAME_CHARS).ifPresent(text -> {
            throw new RequestRefused(
                    ProblemCode.BAD_CONSUMER_CONFIG, "name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        });
        String format = body.text("format").orElse("binary");
        ShareSettings settings = new ShareSettings(
                name,
                EmbeddedFormat.find(format.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new RequestRefused(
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
            throw new RequestRefused(
                    ProblemCode.BAD_CONSUMER_CONFIG,
                    "For share groups, the offset reset policy and the isolation level are group configs. Set"
                            + " share.auto.offset.reset and share.isolation.level with kafka-configs --entity-type groups.");
        }
        body.end();
        return settings;
    }
}

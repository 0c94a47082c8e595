package io.millrace.feature.queues.http.share;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestBodies;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.Range;
import io.millrace.http.records.EmbeddedFormat;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The config of an HTTP share consumer. Immutable.
 *
 * @param name empty if the broker should generate one
 * @param maxRecords the maximum number of records per poll
 */
record ShareSettings(Optional<String> name, EmbeddedFormat format, int requestTimeoutMs, int maxRecords) {
    private static final int MAX_NAME_CHARS = 200;
    private static final int DEFAULT_TIMEOUT_MS = 1_000;
    private static final int DEFAULT_RECORDS = 500;
    private static final int MAX_RECORDS = 10_000;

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

    /** Parses the body of a create request. All other options are group configs. */
    static ShareSettings read(JsonObject json) {
        NewShareConsumer body = RequestBodies.bind(json.toBuffer(), NewShareConsumer.class, false);
        Optional<String> name = Optional.ofNullable(body.name());
        name.filter(text -> text.isEmpty() || text.length() > MAX_NAME_CHARS).ifPresent(text -> {
            throw new RequestRejectedException(
                    ProblemCode.BAD_CONSUMER_CONFIG, "name must be 1 to " + MAX_NAME_CHARS + " characters long.");
        });
        String format = Objects.requireNonNullElse(body.format(), "binary");
        ShareSettings settings = new ShareSettings(
                name,
                EmbeddedFormat.find(format.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new RequestRejectedException(
                                ProblemCode.UNPROCESSABLE,
                                "Unknown format '" + format
                                        + "'. Valid values: json, binary, text, avro, protobuf, jsonschema.")),
                Objects.requireNonNullElse(body.timeoutMs(), DEFAULT_TIMEOUT_MS),
                Objects.requireNonNullElse(body.maxPollRecords(), DEFAULT_RECORDS));
        if (body.offsetReset() != null || body.isolation() != null) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_CONSUMER_CONFIG,
                    "For share groups, the offset reset policy and the isolation level are group configs. Set"
                            + " share.auto.offset.reset and share.isolation.level with kafka-configs --entity-type groups.");
        }
        return settings;
    }
}

package io.millrace.feature.testing.fault;

import io.millrace.http.json.Doc;
import io.millrace.http.json.Range;
import io.millrace.metadata.topic.TopicNames;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A fault, and the requests that it applies to. A request must match every selector that is set. Immutable. */
public record FaultRule(
        FaultAction action,

        @Doc("The Kafka API, such as Produce or OffsetCommit, or a part of the application API, such as HttpProduce")
        @Nullable
        String api,

        @Nullable String topic,
        @Nullable String group,
        @Nullable String clientId,
        @Nullable String transactionalId,

        @Doc("The name of a Kafka error, such as NOT_ENOUGH_REPLICAS, or its code. For HTTP, a status such as 503")
        @Nullable
        String error,

        @Range(min = 1, max = MAX_DELAY_MS) @Nullable Long delayMs,

        @Doc("The number of requests after which the fault ends") @Range(min = 1) @Nullable
        Long times,

        @Doc("The time after which the fault ends") @Range(min = 1) @Nullable
        Long durationMs) {
    private static final long MAX_DELAY_MS = 600_000;
    private static final int MAX_NAME_CHARS = 1_000;

    /** Returns why the fields do not fit the action. A field is never ignored. */
    public Optional<String> validationError() {
        for (Map.Entry<String, @Nullable Object> field : fields().entrySet()) {
            String name = field.getKey();
            Object value = field.getValue();
            if (value == null && action.requires(name)) {
                return Optional.of("The action " + action + " requires '" + name + "'.");
            }
            if (value != null && !action.allows(name)) {
                return Optional.of("The action " + action + " does not support '" + name + "'. Remove it.");
            }
            if (value instanceof String text && (text.isEmpty() || text.length() > MAX_NAME_CHARS)) {
                return Optional.of("'" + name + "' must have 1 to " + MAX_NAME_CHARS + " characters.");
            }
        }
        return Optional.ofNullable(topic).flatMap(TopicNames::validationError);
    }

    /** Returns a copy with other spellings of the API and the error. */
    public FaultRule withNames(@Nullable String apiName, @Nullable String errorName) {
        return new FaultRule(
                action, apiName, topic, group, clientId, transactionalId, errorName, delayMs, times, durationMs);
    }

    /** Returns the rule as text, such as {@code lose_ack api=Produce times=1}. */
    public String describe() {
        return action
                + fields().entrySet().stream()
                        .filter(field -> field.getValue() != null)
                        .map(field -> " " + field)
                        .collect(Collectors.joining());
    }

    private Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("error", error);
        fields.put("delay_ms", delayMs);
        fields.put("api", api);
        fields.put("topic", topic);
        fields.put("group", group);
        fields.put("client_id", clientId);
        fields.put("transactional_id", transactionalId);
        fields.put("times", times);
        fields.put("duration_ms", durationMs);
        return fields;
    }
}

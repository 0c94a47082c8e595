package io.millrace.feature.schemas.payload;

import io.millrace.http.decoding.PayloadRole;
import java.util.Map;

/**
 * The subject with which JSON is serialized for a topic. Immutable.
 *
 * @param isPrefixed whether a payload starts with its schema ID
 */
public record WrittenSubject(String name, boolean isPrefixed) {
    /** The clients of a topic whose configs name a subject use no registry, unless schema validation requires the IDs. */
    public static WrittenSubject of(String topic, Map<String, String> topicConfigs, PayloadRole role) {
        String part = role == PayloadRole.KEY ? "key" : "value";
        String named = topicConfigs.getOrDefault(part + ".schema.subject", "");
        String validation = topicConfigs.getOrDefault("confluent." + part + ".schema.validation", "");
        return named.isEmpty() || Boolean.parseBoolean(validation.strip())
                ? new WrittenSubject(topic + "-" + part, true)
                : new WrittenSubject(named, false);
    }
}

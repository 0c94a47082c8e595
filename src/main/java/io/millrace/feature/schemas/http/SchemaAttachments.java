package io.millrace.feature.schemas.http;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates the metadata and rule sets in requests. The broker does not act on them, but serializers parse them with
 * every schema and fail on an unexpected structure. One invalid registration could therefore stop all consumers.
 */
final class SchemaAttachments {
    private SchemaAttachments() {}

    /** Parses the metadata in a body field. Returns null if there is none. */
    static @Nullable Map<String, @Nullable Object> metadata(String field, @Nullable Object value) {
        Map<String, @Nullable Object> metadata = object(field, value);
        if (metadata != null) {
            object(field + ".properties", metadata.get("properties"));
            Map<String, @Nullable Object> tags = object(field + ".tags", metadata.get("tags"));
            if (tags != null) {
                tags.forEach((path, names) -> list(field + ".tags." + path, names));
            }
            list(field + ".sensitive", metadata.get("sensitive"));
        }
        return metadata;
    }

    /** Parses the rule set in a body field. Returns null if there is none. */
    static @Nullable Map<String, @Nullable Object> ruleSet(String field, @Nullable Object value) {
        Map<String, @Nullable Object> ruleSet = object(field, value);
        if (ruleSet != null) {
            for (String kind : List.of("migrationRules", "domainRules", "encodingRules")) {
                String place = field + "." + kind;
                list(place, ruleSet.get(kind)).forEach(rule -> object("each element of " + place, rule));
            }
        }
        return ruleSet;
    }

    @SuppressWarnings("unchecked") // JsonTree creates only maps of this type.
    private static @Nullable Map<String, @Nullable Object> object(String place, @Nullable Object value) {
        if (value == null || value instanceof Map<?, ?>) {
            return (Map<String, @Nullable Object>) value;
        }
        throw invalid(place, "an object");
    }

    private static List<?> list(String place, @Nullable Object value) {
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw invalid(place, "an array");
    }

    private static RequestRejectedException invalid(String place, String shape) {
        return new RequestRejectedException(
                ProblemCode.INVALID_SCHEMA, "The field '" + place + "' must be " + shape + ".");
    }
}

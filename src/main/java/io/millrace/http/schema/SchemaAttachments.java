package io.millrace.http.schema;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Metadata and rule sets as requests bring them. Nothing here acts on them, but serializers read them with every schema and fail at
 * another shape, so that one wrong registration would stop all consumers.
 */
final class SchemaAttachments {
    private SchemaAttachments() {}

    /** Metadata from the field of a body, or null where it says none. */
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

    /** A rule set from the field of a body, or null where it says none. */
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

    @SuppressWarnings("unchecked") // JsonTree makes no other maps.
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

    private static RequestRefused invalid(String place, String shape) {
        return new RequestRefused(ProblemCode.INVALID_SCHEMA, "The field '" + place + "' must be " + shape + ".");
    }
}

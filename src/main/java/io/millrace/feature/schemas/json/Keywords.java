package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The 2020-12 keywords that constrain documents, grouped by the type of their value. All other keywords are
 * annotations.
 */
final class Keywords {
    /** Keywords that reference another schema. */
    static final List<String> REFERENCES = List.of("$ref", "$dynamicRef", "$recursiveRef");

    /** Keywords whose value is one schema. */
    static final List<String> SINGLE = List.of(
            "not",
            "if",
            "then",
            "else",
            "items",
            "contains",
            "additionalProperties",
            "propertyNames",
            "unevaluatedItems",
            "unevaluatedProperties");

    /** Keywords whose value is an array of schemas. */
    static final List<String> LISTS = List.of("allOf", "anyOf", "oneOf", "prefixItems");

    /** Keywords whose value maps names to schemas. */
    static final List<String> MAPS = List.of("properties", "patternProperties", "dependentSchemas");

    /** Keywords with any other value. */
    static final List<String> VALUES = List.of(
            "type",
            "enum",
            "const",
            "multipleOf",
            "maximum",
            "exclusiveMaximum",
            "minimum",
            "exclusiveMinimum",
            "maxLength",
            "minLength",
            "pattern",
            "maxItems",
            "minItems",
            "uniqueItems",
            "maxContains",
            "minContains",
            "maxProperties",
            "minProperties",
            "required",
            "dependentRequired");

    /** Keywords that other validators may enforce, but this one does not. */
    static final List<String> UNCHECKED = List.of("format", "contentEncoding", "contentMediaType", "contentSchema");

    private static final Set<String> ALL = Set.copyOf(Stream.of(REFERENCES, SINGLE, LISTS, MAPS, VALUES)
            .flatMap(List::stream)
            .toList());

    private Keywords() {}

    /** Returns whether a schema has no constraints. */
    static boolean isUnconstrained(JsonNode schema) {
        return constraintKeywords(schema).findAny().isEmpty();
    }

    /** Returns whether a schema's only constraint is a reference. */
    static boolean isOnlyReference(JsonNode schema) {
        return schema.path("$ref").isTextual() && hasOnly(schema, "$ref");
    }

    /** Returns whether a schema's only constraint is an {@code allOf} with one element. */
    static boolean isOnlySingleAllOf(JsonNode schema) {
        return schema.path("allOf").isArray() && schema.path("allOf").size() == 1 && hasOnly(schema, "allOf");
    }

    private static boolean hasOnly(JsonNode schema, String keyword) {
        return constraintKeywords(schema).allMatch(keyword::equals)
                && UNCHECKED.stream().noneMatch(schema::has);
    }

    private static Stream<String> constraintKeywords(JsonNode schema) {
        return schema.properties().stream().map(Map.Entry::getKey).filter(ALL::contains);
    }
}

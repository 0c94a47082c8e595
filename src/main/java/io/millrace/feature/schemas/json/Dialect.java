package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SpecificationVersion;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The JSON Schema drafts and their differences. {@link #toDraft2020} converts each schema to the 2020-12 form, so that no
 * other class needs to handle drafts.
 */
enum Dialect {
    DRAFT_4(SpecificationVersion.DRAFT_4, "draft-04"),
    DRAFT_6(SpecificationVersion.DRAFT_6, "draft-06"),
    DRAFT_7(SpecificationVersion.DRAFT_7, "draft-07"),
    DRAFT_2019_09(SpecificationVersion.DRAFT_2019_09, "2019-09"),
    DRAFT_2020_12(SpecificationVersion.DRAFT_2020_12, "2020-12");

    /** The keywords that each draft does not recognize. */
    private static final Map<Dialect, Set<String>> UNKNOWN = unknown();

    private final SpecificationVersion version;
    private final String sign;

    Dialect(SpecificationVersion version, String sign) {
        this.version = version;
        this.sign = sign;
    }

    private static Map<Dialect, Set<String>> unknown() {
        Map<Dialect, Set<String>> unknown = new EnumMap<>(Dialect.class);
        unknown.put(DRAFT_2020_12, Set.of("additionalItems", "$recursiveRef"));
        Set<String> later = new HashSet<>(Set.of("prefixItems", "$dynamicRef"));
        unknown.put(DRAFT_2019_09, Set.copyOf(later));
        later.addAll(Set.of("minContains", "maxContains", "dependentRequired", "dependentSchemas"));
        later.addAll(Set.of("unevaluatedProperties", "unevaluatedItems", "$recursiveRef"));
        unknown.put(DRAFT_7, Set.copyOf(later));
        later.addAll(Set.of("if", "then", "else"));
        unknown.put(DRAFT_6, Set.copyOf(later));
        later.addAll(Set.of("const", "contains", "propertyNames"));
        unknown.put(DRAFT_4, Set.copyOf(later));
        return unknown;
    }

    /**
     * Returns the draft that a schema declares. As in Confluent Schema Registry, a missing or custom one means draft 7.
     */
    static Dialect of(JsonNode schema) {
        String named = schema.path("$schema").asText();
        for (Dialect each : values()) {
            if (named.contains("json-schema.org/") && named.contains(each.sign)) {
                return each;
            }
        }
        return DRAFT_7;
    }

    SpecificationVersion version() {
        return version;
    }

    /** Returns the keyword that holds a schema's ID. */
    String idKeyword() {
        return this == DRAFT_4 ? "id" : "$id";
    }

    /** Up to draft 7, the siblings of {@code $ref} are ignored. */
    boolean ignoresRefSiblings() {
        return compareTo(DRAFT_7) <= 0;
    }

    /**
     * Converts a schema to 2020-12 keywords, or returns it unchanged if none differ. Nested schemas are not converted.
     */
    JsonNode toDraft2020(JsonNode schema) {
        if (!schema.isObject()) {
            return schema;
        }
        if (ignoresRefSiblings() && schema.path("$ref").isTextual()) {
            return schema.size() == 1
                    ? schema
                    : JsonNodeFactory.instance.objectNode().set("$ref", schema.get("$ref"));
        }
        boolean hasOld = schema.has("dependencies")
                || (this != DRAFT_2020_12 && (schema.path("items").isArray() || schema.has("additionalItems")))
                || schema.path("exclusiveMinimum").isBoolean()
                || schema.path("exclusiveMaximum").isBoolean();
        Set<String> unknown = UNKNOWN.getOrDefault(this, Set.of());
        if (!hasOld && unknown.stream().noneMatch(schema::has)) {
            return schema;
        }
        ObjectNode modern = JsonNodeFactory.instance.objectNode();
        schema.properties().forEach(field -> {
            if (!unknown.contains(field.getKey())) {
                modern.set(field.getKey(), field.getValue());
            }
        });
        elements(modern);
        dependencies(modern);
        bound(modern, "minimum", "exclusiveMinimum");
        bound(modern, "maximum", "exclusiveMaximum");
        return modern;
    }

    private void elements(ObjectNode toDraft2020) {
        if (this == DRAFT_2020_12) {
            return;
        }
        JsonNode others = toDraft2020.remove("additionalItems");
        if (toDraft2020.path("items").isArray()) {
            toDraft2020.set("prefixItems", toDraft2020.remove("items"));
            if (others != null) {
                toDraft2020.set("items", others);
            }
        }
    }

    private static void dependencies(ObjectNode toDraft2020) {
        JsonNode old = toDraft2020.remove("dependencies");
        if (old == null) {
            return;
        }
        old.properties().forEach(dependency -> {
            String keyword = dependency.getValue().isArray() ? "dependentRequired" : "dependentSchemas";
            ObjectNode all = JsonNodeFactory.instance.objectNode();
            toDraft2020.path(keyword).properties().forEach(known -> all.set(known.getKey(), known.getValue()));
            all.putIfAbsent(dependency.getKey(), dependency.getValue());
            toDraft2020.set(keyword, all);
        });
    }

    /** In draft 4, a boolean specifies whether a bound is exclusive. */
    private static void bound(ObjectNode toDraft2020, String inclusive, String exclusive) {
        if (toDraft2020.path(exclusive).isBoolean()) {
            boolean isExclusive = toDraft2020.remove(exclusive).booleanValue();
            if (isExclusive && toDraft2020.has(inclusive)) {
                toDraft2020.set(exclusive, toDraft2020.remove(inclusive));
            }
        }
    }
}

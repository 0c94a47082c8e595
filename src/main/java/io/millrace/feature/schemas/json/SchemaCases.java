package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Creates synthetic schemas for case analysis. They are memoized, because comparisons recognize schemas by identity.
 * Confined to one comparison.
 */
final class SchemaCases {
    /** The keywords that split a schema into one case per alternative. */
    static final List<String> BRANCHING_KEYWORDS = List.of("anyOf", "oneOf", "type", "enum");

    private static final int MAX_VALUES = 50;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private record Key(Subschema part, Object what) {}

    private final Map<Key, List<Subschema>> cache = new HashMap<>();

    private Subschema one(Subschema part, Object what, Supplier<JsonNode> made) {
        return cache.computeIfAbsent(new Key(part, what), key -> List.of(part.withJson(made.get())))
                .get(0);
    }

    /**
     * Returns one schema per alternative of the keyword, in which that alternative holds. Empty if there are no
     * alternatives.
     */
    List<Subschema> of(Subschema part, String keyword) {
        JsonNode alternatives = part.json().path(keyword);
        if (!alternatives.isArray()
                || alternatives.isEmpty()
                || (keyword.equals("enum") && (alternatives.size() == 1 || alternatives.size() > MAX_VALUES))) {
            return List.of();
        }
        return cache.computeIfAbsent(new Key(part, keyword), key -> {
            List<Subschema> cases = new ArrayList<>();
            for (int index = 0; index < alternatives.size(); index++) {
                cases.add(part.withJson(one(part.json(), keyword, alternatives, index)));
            }
            return cases;
        });
    }

    private static JsonNode one(JsonNode schema, String keyword, JsonNode alternatives, int index) {
        ObjectNode chosen = NODES.objectNode();
        schema.properties().forEach(field -> chosen.set(field.getKey(), field.getValue()));
        chosen.remove(keyword);
        JsonNode alternative = alternatives.get(index);
        if (keyword.equals("type")) {
            return chosen.set("type", alternative);
        }
        if (keyword.equals("enum")) {
            return chosen.set("const", alternative);
        }
        ArrayNode all = NODES.arrayNode();
        schema.path("allOf").forEach(all::add);
        all.add(alternative);
        if (keyword.equals("oneOf") && alternatives.size() > 1) {
            ArrayNode others = NODES.arrayNode();
            alternatives.forEach(others::add);
            others.remove(index);
            all.add(NODES.objectNode().set("not", NODES.objectNode().set("anyOf", others)));
        }
        return chosen.set("allOf", all);
    }

    /** Returns the schema reduced to the given keywords. */
    Subschema only(Subschema part, List<String> keywords) {
        return one(part, keywords, () -> {
            ObjectNode some = NODES.objectNode();
            keywords.stream()
                    .filter(part.json()::has)
                    .forEach(keyword -> some.set(keyword, part.json().get(keyword)));
            return some;
        });
    }

    /** Returns the negation of the subschema under the keyword. */
    Subschema not(Subschema part, String keyword) {
        return one(
                part,
                "not " + keyword,
                () -> NODES.objectNode().set("not", part.json().get(keyword)));
    }

    /** Returns a schema that requires the property. */
    Subschema requiring(Subschema part, String field) {
        return one(
                part,
                "having " + field,
                () -> NODES.objectNode().set("required", NODES.arrayNode().add(field)));
    }

    /** Returns a schema for a property name: a string constrained by one keyword. */
    Subschema name(Subschema part, String keyword, String value) {
        return one(
                part,
                "name " + keyword + value,
                () -> NODES.objectNode().put("type", "string").put(keyword, value));
    }
}

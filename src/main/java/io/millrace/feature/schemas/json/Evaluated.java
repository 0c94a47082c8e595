package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The properties and items that a schema evaluates, directly or through subschemas. {@code unevaluatedProperties} and
 * {@code unevaluatedItems} apply to the rest. Confined to one comparison.
 */
final class Evaluated {
    private final Set<String> properties = new HashSet<>();
    private final Set<String> patterns = new HashSet<>();
    private boolean allProperties;
    private int elements;
    private boolean allElements;

    private final Set<Subschema> seen = new HashSet<>();

    /** Decides which alternatives count: those that a value must match, or those that it may match. */
    @FunctionalInterface
    interface Choice {
        boolean counts(Subschema alternative) throws SchemaMismatchException;
    }

    private final Choice choice;
    private final boolean atMost;

    private Evaluated(Choice choice, boolean atMost) {
        this.choice = choice;
        this.atMost = atMost;
    }

    /** Returns everything that may be evaluated, whichever alternatives a document matches. */
    static Evaluated atMost(Subschema schema) throws SchemaMismatchException {
        Evaluated all = new Evaluated(alternative -> true, true);
        all.add(schema, true);
        return all;
    }

    /** Returns what is certain to be evaluated, given the alternatives that documents are certain to match. */
    static Evaluated atLeast(Subschema schema, Choice choice) throws SchemaMismatchException {
        Evaluated all = new Evaluated(choice, false);
        all.add(schema, true);
        return all;
    }

    private void add(Subschema schema, boolean isOutermost) throws SchemaMismatchException {
        if (!seen.add(schema)) {
            return;
        }
        JsonNode json = schema.json();
        json.path("properties").fieldNames().forEachRemaining(properties::add);
        json.path("patternProperties").fieldNames().forEachRemaining(patterns::add);
        allProperties |= json.has("additionalProperties") || (!isOutermost && json.has("unevaluatedProperties"));
        elements = Math.max(elements, json.path("prefixItems").size());
        allElements |=
                json.has("items") || (!isOutermost && json.has("unevaluatedItems")) || (atMost && json.has("contains"));
        for (JsonNode part : json.path("allOf")) {
            add(schema.at(part), false);
        }
        for (Subschema referred : schema.references()) {
            add(referred, false);
        }
        for (String keyword : new String[] {"anyOf", "oneOf"}) {
            for (JsonNode part : json.path(keyword)) {
                addIfCounted(schema.at(part));
            }
        }
        conditional(schema);
    }

    private void addIfCounted(Subschema alternative) throws SchemaMismatchException {
        if (choice.counts(alternative)) {
            add(alternative, false);
        }
    }

    private void conditional(Subschema schema) throws SchemaMismatchException {
        JsonNode json = schema.json();
        if (json.has("if")) {
            Subschema condition = schema.at(json.get("if"));
            boolean holds = choice.counts(condition);
            if (holds) {
                add(condition, false);
            }
            if (holds && json.has("then")) {
                add(schema.at(json.get("then")), false);
            }
            if (atMost && json.has("else")) {
                add(schema.at(json.get("else")), false);
            }
        }
        if (atMost) {
            for (Map.Entry<String, JsonNode> dependent :
                    json.path("dependentSchemas").properties()) {
                add(schema.at(dependent.getValue()), false);
            }
        }
    }

    Set<String> properties() {
        return properties;
    }

    Set<String> patterns() {
        return patterns;
    }

    boolean allProperties() {
        return allProperties;
    }

    int elements() {
        return elements;
    }

    boolean allElements() {
        return allElements;
    }

    /** Returns whether the property is evaluated. An unsupported pattern counts as a match only for {@link #atMost}. */
    boolean hasProperty(String name) {
        return allProperties
                || properties.contains(name)
                || patterns.stream()
                        .anyMatch(pattern -> SafePattern.compile(pattern)
                                .map(known -> known.matcher(name).find())
                                .orElse(atMost));
    }
}

package io.millrace.feature.schemas.json;

import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that no value satisfies a set of constraints. The proofs are sound but incomplete. Confined to one comparison.
 */
final class Exclusions {
    private static final int MAX_DEPTH = 3;

    private final JsonSchemaCompatibility proofs;

    Exclusions(JsonSchemaCompatibility proofs) {
        this.proofs = proofs;
    }

    static boolean isImpossible(WriterConstraints writerConstraints) throws SchemaMismatchException {
        return isImpossible(writerConstraints, MAX_DEPTH);
    }

    private static boolean isImpossible(WriterConstraints writerConstraints, int depth) throws SchemaMismatchException {
        Set<JsonType> types = writerConstraints.types();
        if (types.isEmpty()
                || writerConstraints.parts().stream().anyMatch(Subschema::acceptsNone)
                || writerConstraints.values().filter(values -> values.isEmpty()).isPresent()) {
            return true;
        }
        if (types.equals(EnumSet.of(JsonType.STRING))) {
            return contradict(writerConstraints, "minLength", "maxLength");
        }
        if (JsonType.NUMBERS.containsAll(types)) {
            return contradict(writerConstraints, "minimum", "maximum");
        }
        if (depth > 0 && types.equals(EnumSet.of(JsonType.OBJECT))) {
            for (String name : writerConstraints.required()) {
                if (isImpossible(writerConstraints.property(name), depth - 1)) {
                    return true;
                }
            }
        }
        return types.equals(EnumSet.of(JsonType.ARRAY))
                && (contradict(writerConstraints, "minItems", "maxItems")
                        || (depth > 0
                                && writerConstraints
                                        .largest("minItems")
                                        .filter(least -> least.signum() > 0)
                                        .isPresent()
                                && isImpossible(writerConstraints.element(0), depth - 1)));
    }

    private static boolean contradict(WriterConstraints writerConstraints, String least, String most) {
        Optional<BigDecimal> atMost = writerConstraints.smallest(most);
        return writerConstraints
                .largest(least)
                .filter(bound -> atMost.isPresent() && bound.compareTo(atMost.get()) > 0)
                .isPresent();
    }

    /** Returns whether the schema accepts every writer value under the exact rules. */
    boolean accepts(Subschema schema, WriterConstraints writerConstraints) throws SchemaMismatchException {
        return proofs.accepts(schema, writerConstraints);
    }

    /** Returns whether no writer value can match the schema. */
    boolean isExcluded(Subschema schema, WriterConstraints writerConstraints) throws SchemaMismatchException {
        WriterConstraints both = writerConstraints.and(schema);
        if (isImpossible(both)) {
            return true;
        }
        for (Subschema part : both.parts()) {
            if (part.json().has("not") && proofs.accepts(part.at(part.json().get("not")), both)) {
                return true;
            }
        }
        for (Subschema part : schema.parts()) {
            if (areExcluded(part, "anyOf", writerConstraints) || areExcluded(part, "oneOf", writerConstraints)) {
                return true;
            }
        }
        return false;
    }

    private boolean areExcluded(Subschema part, String keyword, WriterConstraints writerConstraints)
            throws SchemaMismatchException {
        for (var alternative : part.json().path(keyword)) {
            if (!isExcluded(part.at(alternative), writerConstraints)) {
                return false;
            }
        }
        return !part.json().path(keyword).isEmpty();
    }

    /** Adds the constraints that follow from conditionals and from the dependent schemas of required properties. */
    WriterConstraints withConsequences(WriterConstraints writerConstraints) throws SchemaMismatchException {
        WriterConstraints more = writerConstraints;
        for (Subschema part : writerConstraints.parts()) {
            if (part.json().has("if")) {
                Subschema condition = part.at(part.json().get("if"));
                if (part.json().has("then") && proofs.accepts(condition, writerConstraints)) {
                    more = more.and(part.at(part.json().get("then")));
                } else if (part.json().has("else") && isExcluded(condition, writerConstraints)) {
                    more = more.and(part.at(part.json().get("else")));
                }
            }
            for (String name : writerConstraints.required()) {
                var dependent = part.json().path("dependentSchemas").get(name);
                more = dependent == null ? more : more.and(part.at(dependent));
            }
        }
        return more;
    }
}

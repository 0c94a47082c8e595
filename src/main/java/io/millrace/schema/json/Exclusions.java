package io.millrace.schema.json;

import io.millrace.schema.MisfitException;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Proves that no value satisfies a set of constraints. The proofs are sound but incomplete. Confined to one comparison.
 */
final class Exclusions {
    private static final int MAX_DEPTH = 3;

    private final JsonRules proofs;

    Exclusions(JsonRules proofs) {
        this.proofs = proofs;
    }

    static boolean isImpossible(Written written) throws MisfitException {
        return isImpossible(written, MAX_DEPTH);
    }

    private static boolean isImpossible(Written written, int depth) throws MisfitException {
        Set<JsonType> types = written.types();
        if (types.isEmpty()
                || written.parts().stream().anyMatch(Subschema::isNothing)
                || written.values().filter(values -> values.isEmpty()).isPresent()) {
            return true;
        }
        if (types.equals(EnumSet.of(JsonType.STRING))) {
            return contradict(written, "minLength", "maxLength");
        }
        if (JsonType.NUMBERS.containsAll(types)) {
            return contradict(written, "minimum", "maximum");
        }
        if (depth > 0 && types.equals(EnumSet.of(JsonType.OBJECT))) {
            for (String name : written.required()) {
                if (isImpossible(written.property(name), depth - 1)) {
                    return true;
                }
            }
        }
        return types.equals(EnumSet.of(JsonType.ARRAY))
                && (contradict(written, "minItems", "maxItems")
                        || (depth > 0
                                && written.largest("minItems")
                                        .filter(least -> least.signum() > 0)
                                        .isPresent()
                                && isImpossible(written.element(0), depth - 1)));
    }

    private static boolean contradict(Written written, String least, String most) {
        Optional<BigDecimal> atMost = written.smallest(most);
        return written.largest(least)
                .filter(bound -> atMost.isPresent() && bound.compareTo(atMost.get()) > 0)
                .isPresent();
    }

    /** Returns whether the schema accepts every writer value under the exact rules. */
    boolean takes(Subschema schema, Written written) throws MisfitException {
        return proofs.takes(schema, written);
    }

    /** Returns whether no writer value can match the schema. */
    boolean isExcluded(Subschema schema, Written written) throws MisfitException {
        Written both = written.and(schema);
        if (isImpossible(both)) {
            return true;
        }
        for (Subschema part : both.parts()) {
            if (part.json().has("not") && proofs.takes(part.at(part.json().get("not")), both)) {
                return true;
            }
        }
        for (Subschema part : schema.parts()) {
            if (areExcluded(part, "anyOf", written) || areExcluded(part, "oneOf", written)) {
                return true;
            }
        }
        return false;
    }

    private boolean areExcluded(Subschema part, String keyword, Written written) throws MisfitException {
        for (var alternative : part.json().path(keyword)) {
            if (!isExcluded(part.at(alternative), written)) {
                return false;
            }
        }
        return !part.json().path(keyword).isEmpty();
    }

    /** Adds the constraints that follow from conditionals and from the dependent schemas of required properties. */
    Written withConsequences(Written written) throws MisfitException {
        Written more = written;
        for (Subschema part : written.parts()) {
            if (part.json().has("if")) {
                Subschema condition = part.at(part.json().get("if"));
                if (part.json().has("then") && proofs.takes(condition, written)) {
                    more = more.and(part.at(part.json().get("then")));
                } else if (part.json().has("else") && isExcluded(condition, written)) {
                    more = more.and(part.at(part.json().get("else")));
                }
            }
            for (String name : written.required()) {
                var dependent = part.json().path("dependentSchemas").get(name);
                more = dependent == null ? more : more.and(part.at(dependent));
            }
        }
        return more;
    }
}

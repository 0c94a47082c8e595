package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks whether two schemas are structurally equivalent after resolving references. Equivalent schemas need no
 * compatibility proof, even if they use keywords that are hard to reason about. Confined to one comparison.
 */
final class SchemaEquivalence {
    private static final int MAX_STEPS = 100;

    /**
     * Each pair takes a few hundred bytes. Beyond this limit, schemas are reported as different and compared keyword by
     * keyword.
     */
    private static final int MAX_PAIRS = 200_000;

    private record Pair(Subschema one, Subschema other) {}

    private final Set<Pair> same = new HashSet<>();
    private final Set<Pair> different = new HashSet<>();

    boolean areEquivalent(Subschema one, Subschema other) throws SchemaMismatchException {
        Set<Pair> assumed = new HashSet<>();
        boolean isSame = isSame(one, other, assumed);
        if (isSame) {
            same.addAll(assumed);
        }
        return isSame;
    }

    /** Recursive schemas are equivalent if nothing differs along the cycle. */
    private boolean isSame(Subschema written, Subschema otherWritten, Set<Pair> assumed)
            throws SchemaMismatchException {
        Subschema one = dereference(written);
        Subschema other = dereference(otherWritten);
        if (one.equals(other)) {
            return true;
        }
        Pair pair = new Pair(one, other);
        if (different.contains(pair) || same.size() + different.size() + assumed.size() > MAX_PAIRS) {
            return false;
        }
        if (same.contains(pair) || !assumed.add(pair)) {
            return true;
        }
        boolean isSame = haveSameKeywords(one, other, assumed);
        if (!isSame) {
            different.add(pair);
        }
        return isSame;
    }

    /** Skips the schemas that only wrap another one. */
    private static Subschema dereference(Subschema schema) throws SchemaMismatchException {
        Subschema found = schema;
        for (int step = 0; step < MAX_STEPS; step++) {
            if (Keywords.isOnlyReference(found.json())) {
                found = found.references().get(0);
            } else if (Keywords.isOnlySingleAllOf(found.json())) {
                found = found.at(found.json().path("allOf").get(0));
            } else {
                break;
            }
        }
        return found;
    }

    private boolean haveSameKeywords(Subschema one, Subschema other, Set<Pair> assumed) throws SchemaMismatchException {
        JsonNode left = one.json();
        JsonNode right = other.json();
        if (left.isBoolean() || right.isBoolean()) {
            return left.equals(right);
        }
        for (List<String> values : List.of(Keywords.VALUES, Keywords.UNCHECKED)) {
            for (String keyword : values) {
                if (!left.path(keyword).equals(right.path(keyword))) {
                    return false;
                }
            }
        }
        for (String keyword : Keywords.SINGLE) {
            if (left.has(keyword) != right.has(keyword)
                    || (left.has(keyword)
                            && !isSame(one.at(left.get(keyword)), other.at(right.get(keyword)), assumed))) {
                return false;
            }
        }
        for (String keyword : Keywords.LISTS) {
            if (left.path(keyword).size() != right.path(keyword).size()) {
                return false;
            }
            for (int index = 0; index < left.path(keyword).size(); index++) {
                if (!isSame(
                        one.at(left.get(keyword).get(index)),
                        other.at(right.get(keyword).get(index)),
                        assumed)) {
                    return false;
                }
            }
        }
        return haveSameParts(one, other, assumed) && referToSame(one, other, assumed);
    }

    private boolean haveSameParts(Subschema one, Subschema other, Set<Pair> assumed) throws SchemaMismatchException {
        for (String keyword : Keywords.MAPS) {
            JsonNode left = one.json().path(keyword);
            JsonNode right = other.json().path(keyword);
            if (left.size() != right.size()) {
                return false;
            }
            for (Map.Entry<String, JsonNode> part : left.properties()) {
                JsonNode counterpart = right.get(part.getKey());
                if (counterpart == null || !isSame(one.at(part.getValue()), other.at(counterpart), assumed)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean referToSame(Subschema one, Subschema other, Set<Pair> assumed) throws SchemaMismatchException {
        List<Subschema> left = one.references();
        List<Subschema> right = other.references();
        if (left.size() != right.size()) {
            return false;
        }
        for (int index = 0; index < left.size(); index++) {
            if (!isSame(left.get(index), right.get(index), assumed)) {
                return false;
            }
        }
        return true;
    }
}

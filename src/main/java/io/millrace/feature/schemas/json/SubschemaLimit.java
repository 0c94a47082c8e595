package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the number of subschemas that apply to a single value through nested references and alternatives. That number
 * can double with each line of a schema, or be infinite, which would make validation impossible. Confined to one parse.
 */
final class SubschemaLimit {
    private static final int MAX_SUBSCHEMAS = 2_000;
    private static final int MAX_DEPTH = 200;

    private static final long IN_PROGRESS = -1;

    /** The in-place applicators, whose subschemas apply to the same value as their parent. */
    private static final Set<String> IN_PLACE =
            Set.of("allOf", "anyOf", "oneOf", "not", "if", "then", "else", "dependentSchemas");

    private final Map<Subschema, Long> counts = new HashMap<>();

    private SubschemaLimit() {}

    /** Throws if the limit is exceeded or a reference cannot be resolved. */
    static void check(Subschema root) throws SchemaMismatchException {
        SubschemaLimit reach = new SubschemaLimit();
        Set<Subschema> seen = new HashSet<>();
        Deque<Subschema> open = new ArrayDeque<>();
        open.add(root);
        while (!open.isEmpty()) {
            Subschema next = open.removeLast();
            if (next.json().isObject() && seen.add(next)) {
                reach.count(next, 0);
                open.addAll(next.references());
                for (List<String> keywords :
                        List.of(Keywords.SINGLE, Keywords.LISTS, Keywords.MAPS, List.of("definitions", "$defs"))) {
                    keywords.forEach(keyword -> open.addAll(parts(next, keyword)));
                }
            }
        }
    }

    private static List<Subschema> parts(Subschema schema, String keyword) {
        List<Subschema> parts = new ArrayList<>();
        JsonNode value = schema.json().path(keyword);
        if (Keywords.SINGLE.contains(keyword)) {
            if (value.isObject()) {
                parts.add(schema.at(value));
            }
        } else {
            value.forEach(part -> parts.add(schema.at(part)));
        }
        return parts;
    }

    private long count(Subschema schema, int depth) throws SchemaMismatchException {
        Long known = counts.get(schema);
        if (known != null && known == IN_PROGRESS) {
            throw new SchemaMismatchException("a $ref is circular and resolves only to other references");
        }
        if (known != null || !schema.json().isObject()) {
            return known == null ? 1 : known;
        }
        counts.put(schema, IN_PROGRESS);
        long count = 1;
        for (Subschema referred : schema.references()) {
            count += count(referred, depth + 1);
        }
        for (String keyword : IN_PLACE) {
            for (Subschema each : parts(schema, keyword)) {
                count += count(each, depth + 1);
            }
        }
        if (count > MAX_SUBSCHEMAS || depth > MAX_DEPTH) {
            throw new SchemaMismatchException("more than " + MAX_SUBSCHEMAS
                    + " subschemas apply to the same value through nested references and alternatives");
        }
        counts.put(schema, count);
        return count;
    }
}

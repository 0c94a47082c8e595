package io.millrace.feature.schemas.type;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the transitive references of a schema. Confined to one parse. */
public final class ReferencedSchemas {
    private static final int MAX_SCHEMAS = 1_000;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_CHARS = 8 << 20;

    private final ReferenceLookup lookup;
    private final Map<String, SchemaText> found = new LinkedHashMap<>();
    private final Deque<SchemaReference> path = new ArrayDeque<>();
    private long chars;

    private ReferencedSchemas(ReferenceLookup lookup) {
        this.lookup = lookup;
    }

    /** Returns the referenced schemas by reference name, each after its own dependencies. */
    public static Map<String, SchemaText> of(SchemaText schema, ReferenceLookup lookup) throws SchemaMismatchException {
        ReferencedSchemas all = new ReferencedSchemas(lookup);
        all.collect(schema);
        return all.found;
    }

    private void collect(SchemaText schema) throws SchemaMismatchException {
        for (SchemaReference reference : schema.references()) {
            if (path.stream().anyMatch(open -> isSame(open, reference))) {
                throw new SchemaMismatchException("circular reference: " + where(reference)
                        + " references itself through " + path.size() + (path.size() == 1 ? " schema" : " schemas"));
            }
            if (found.containsKey(reference.name())) {
                continue;
            }
            SchemaText text = lookup.find(reference)
                    .orElseThrow(() -> new SchemaMismatchException(
                            where(reference) + " not found for reference " + reference.name() + ". Register it first"));
            if (text.type() != schema.type()) {
                throw new SchemaMismatchException(where(reference) + " is " + text.type()
                        + ", but a schema can only reference schemas of the same type");
            }
            path.addLast(reference);
            chars += text.text().length();
            if (path.size() > MAX_DEPTH || found.size() >= MAX_SCHEMAS || chars > MAX_CHARS) {
                throw new SchemaMismatchException("the references exceed the limit of " + MAX_SCHEMAS + " schemas, "
                        + MAX_CHARS + " characters or " + MAX_DEPTH + " levels of nesting");
            }
            collect(text);
            path.removeLast();
            found.putIfAbsent(reference.name(), text);
        }
    }

    private static boolean isSame(SchemaReference one, SchemaReference other) {
        return one.subject().equals(other.subject()) && one.version() == other.version();
    }

    private static String where(SchemaReference reference) {
        return (reference.version() == SchemaReference.LATEST ? "latest version" : "version " + reference.version())
                + " of subject " + reference.subject();
    }
}

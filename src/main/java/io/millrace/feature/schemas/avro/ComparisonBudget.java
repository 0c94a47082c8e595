package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Counts the pairs of types that Avro's compatibility check would compare, before it runs. Every union branch is
 * compared with every branch on the other side, including all its fields, so two schemas of a few hundred kilobytes
 * could take hours of CPU time. Confined to one comparison.
 */
final class ComparisonBudget {
    private static final int MAX_PAIRS = 150_000;

    private record TypePair(int reader, int writer) {}

    private final IdentityHashMap<Schema, Integer> numbers = new IdentityHashMap<>();
    private final Set<TypePair> seen = new HashSet<>();
    private final List<Schema[]> pending = new ArrayList<>();

    private ComparisonBudget() {}

    /** Throws if there are too many pairs. */
    static void check(Schema reader, Schema writer) throws SchemaMismatchException {
        ComparisonBudget encounters = new ComparisonBudget();
        encounters.visit(reader, writer);
        while (!encounters.pending.isEmpty()) {
            Schema[] next = encounters.pending.remove(encounters.pending.size() - 1);
            encounters.visitChildren(next[0], next[1]);
            if (encounters.seen.size() > MAX_PAIRS) {
                throw new SchemaMismatchException("the schemas are too large to compare: their unions yield more than "
                        + MAX_PAIRS + " pairs of branches");
            }
        }
    }

    private void visit(Schema reader, Schema writer) {
        if (seen.add(new TypePair(number(reader), number(writer)))) {
            pending.add(new Schema[] {reader, writer});
        }
    }

    private int number(Schema schema) {
        return numbers.computeIfAbsent(schema, unknown -> numbers.size());
    }

    private void visitChildren(Schema reader, Schema writer) {
        if (writer.getType() == Schema.Type.UNION) {
            writer.getTypes().forEach(branch -> visit(reader, branch));
        } else if (reader.getType() == Schema.Type.UNION) {
            reader.getTypes().forEach(branch -> visit(branch, writer));
        } else if (reader.getType() == writer.getType()) {
            switch (reader.getType()) {
                case ARRAY -> visit(reader.getElementType(), writer.getElementType());
                case MAP -> visit(reader.getValueType(), writer.getValueType());
                case RECORD -> visitFields(reader, writer);
                default -> {}
            }
        }
    }

    private void visitFields(Schema reader, Schema writer) {
        for (Schema.Field field : reader.getFields()) {
            Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
            if (written != null) {
                visit(field.schema(), written.schema());
            }
        }
    }
}

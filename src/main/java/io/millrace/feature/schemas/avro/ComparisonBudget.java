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
    private static final int MOST = 150_000;

    private record Encounter(int reader, int writer) {}

    private final IdentityHashMap<Schema, Integer> numbers = new IdentityHashMap<>();
    private final Set<Encounter> seen = new HashSet<>();
    private final List<Schema[]> open = new ArrayList<>();

    private ComparisonBudget() {}

    /** Throws if there are too many pairs. */
    static void check(Schema reader, Schema writer) throws SchemaMismatchException {
        ComparisonBudget encounters = new ComparisonBudget();
        encounters.meet(reader, writer);
        while (!encounters.open.isEmpty()) {
            Schema[] next = encounters.open.remove(encounters.open.size() - 1);
            encounters.follow(next[0], next[1]);
            if (encounters.seen.size() > MOST) {
                throw new SchemaMismatchException("the schemas are too large to compare: their unions yield more than "
                        + MOST + " pairs of branches");
            }
        }
    }

    private void meet(Schema reader, Schema writer) {
        if (seen.add(new Encounter(number(reader), number(writer)))) {
            open.add(new Schema[] {reader, writer});
        }
    }

    private int number(Schema schema) {
        return numbers.computeIfAbsent(schema, unknown -> numbers.size());
    }

    private void follow(Schema reader, Schema writer) {
        if (writer.getType() == Schema.Type.UNION) {
            writer.getTypes().forEach(branch -> meet(reader, branch));
        } else if (reader.getType() == Schema.Type.UNION) {
            reader.getTypes().forEach(branch -> meet(branch, writer));
        } else if (reader.getType() == writer.getType()) {
            switch (reader.getType()) {
                case ARRAY -> meet(reader.getElementType(), writer.getElementType());
                case MAP -> meet(reader.getValueType(), writer.getValueType());
                case RECORD -> meetFields(reader, writer);
                default -> {}
            }
        }
    }

    private void meetFields(Schema reader, Schema writer) {
        for (Schema.Field field : reader.getFields()) {
            Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
            if (written != null) {
                meet(field.schema(), written.schema());
            }
        }
    }
}

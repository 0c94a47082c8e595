package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.JsonScalars;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.Names;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.util.List;
import org.apache.avro.Schema;

/** Selects the branch of a union for a value that names none. Stateless. */
final class UnionBranches {

    private UnionBranches() {}

    /** Chooses among the branches that accept a value, provided that it means the same in all of them. */
    static Schema choose(List<Schema> accepting, JsonNode value) throws SchemaMismatchException {
        Schema first = accepting.get(0);
        if (accepting.size() == 1 || first.getType() == Schema.Type.STRING) {
            return first;
        }
        Schema second = accepting.get(1);
        boolean holdsBytes = first.getType() == Schema.Type.BYTES || first.getType() == Schema.Type.FIXED;
        if (second.getType() == Schema.Type.STRING && !holdsBytes) {
            return first; // A symbol, a time or NaN. The string branch takes all other text.
        }
        if (accepting.stream().allMatch(UnionBranches::isNumeric)) {
            return accepting.stream()
                    .filter(branch -> keepsDigits(branch, value))
                    .findFirst()
                    .orElse(first.getType() == Schema.Type.DOUBLE ? first : second);
        }
        throw SchemaMismatchException.ambiguous(JsonTrees.describe(value)
                + " is ambiguous, because it matches several branches of the union. Write "
                + Names.either(
                        accepting.stream().map(branch -> named(branch, value)).toList()));
    }

    private static String named(Schema branch, JsonNode value) {
        return "{\"" + branch.getFullName() + "\": " + JsonTrees.shortened(value.toString()) + "}";
    }

    private static boolean isNumeric(Schema branch) {
        return switch (branch.getType()) {
            case INT, LONG, FLOAT, DOUBLE -> branch.getLogicalType() == null;
            default -> LogicalValues.isDecimal(branch);
        };
    }

    private static boolean keepsDigits(Schema branch, JsonNode value) {
        boolean isFloat = branch.getType() == Schema.Type.FLOAT;
        return !value.isNumber()
                || !(isFloat || branch.getType() == Schema.Type.DOUBLE)
                || JsonScalars.keepsDigits(value.decimalValue(), isFloat);
    }
}

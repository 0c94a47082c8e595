package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.common.text.JsonNotation;
import io.millrace.feature.schemas.type.JsonScalars;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.Names;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * Converts JSON to Avro's binary encoding and reports mismatches. A missing field takes its default, or null if its
 * type allows that. Confined to one encoding.
 *
 * <p>A union value is tried against each branch, or may name its branch as in Avro's JSON encoding. The notation decides
 * whether an object's only key names a branch. An unnamed value with several meanings is rejected.
 */
final class AvroJsonReader {
    /** The total number of union branches to try. Nested unions would otherwise multiply the attempts. */
    private static final int MAX_TRIES = 200_000;

    private AvroOutput output = new AvroOutput();
    private final JsonNotation notation;

    /**
     * Whether a default value is being written. Defaults use unnamed union values and the underlying form of logical
     * types.
     */
    private boolean inDefault;

    private int tries;

    AvroJsonReader(JsonNotation notation) {
        this.notation = notation;
    }

    byte[] read(Schema schema, JsonNode value) throws SchemaMismatchException {
        write(schema, value);
        return output.toByteArray();
    }

    byte[] readDefault(Schema.Field field) throws SchemaMismatchException {
        writeMissing(field);
        return output.toByteArray();
    }

    private void write(Schema schema, JsonNode value) throws SchemaMismatchException {
        switch (schema.getType()) {
            case NULL -> expect(value.isNull(), schema, value);
            case BOOLEAN -> {
                expect(value.isBoolean(), schema, value);
                output.writeByte(value.booleanValue() ? 1 : 0);
            }
            case INT -> output.writeLong(number(schema, value, Integer.MIN_VALUE, Integer.MAX_VALUE));
            case LONG -> output.writeLong(number(schema, value, Long.MIN_VALUE, Long.MAX_VALUE));
            case FLOAT ->
                output.writeLittleEndian(Float.floatToIntBits((float) readDouble(schema, value)), Float.BYTES);
            case DOUBLE -> output.writeLittleEndian(Double.doubleToLongBits(readDouble(schema, value)), Double.BYTES);
            case STRING -> {
                expect(value.isTextual(), schema, value);
                output.writeBytes(JsonScalars.text(value.textValue()).getBytes(StandardCharsets.UTF_8));
            }
            case BYTES -> output.writeBytes(bytes(schema, value));
            case FIXED -> writeFixed(schema, bytes(schema, value));
            case ENUM -> writeEnum(schema, value);
            case ARRAY -> writeList(schema, value);
            case MAP -> writeMap(schema, value);
            case UNION -> writeUnion(schema, value);
            case RECORD -> writeRecord(schema, value);
        }
    }

    private static void expect(boolean fits, Schema schema, JsonNode value) throws SchemaMismatchException {
        if (!fits) {
            throw new SchemaMismatchException(
                    "expected " + describe(schema) + ", but found " + JsonTrees.describe(value));
        }
    }

    private static String describe(Schema schema) {
        String type = schema.getType().getName();
        String logicalType = LogicalValues.name(schema);
        return switch (schema.getType()) {
            case NULL -> "null";
            case RECORD, ENUM, FIXED -> type + " " + schema.getFullName();
            case INT, ARRAY, UNION -> "an " + type + (logicalType.isEmpty() ? "" : " (" + logicalType + ")");
            case BYTES -> type + (logicalType.isEmpty() ? "" : " (" + logicalType + ")");
            default -> "a " + type + (logicalType.isEmpty() ? "" : " (" + logicalType + ")");
        };
    }

    private long number(Schema schema, JsonNode value, long least, long most) throws SchemaMismatchException {
        if (value.isTextual() && schema.getLogicalType() != null) {
            Optional<Long> time = LogicalValues.number(LogicalValues.name(schema), value.textValue());
            if (time.isPresent()) {
                expect(time.get() >= least && time.get() <= most, schema, value);
                return time.get();
            }
        }
        if (value.isInt() || value.isLong()) {
            expect(value.longValue() >= least && value.longValue() <= most, schema, value);
            return value.longValue();
        }
        expect(value.isNumber(), schema, value);
        BigDecimal exact = value.decimalValue();
        boolean inRange =
                exact.compareTo(BigDecimal.valueOf(least)) >= 0 && exact.compareTo(BigDecimal.valueOf(most)) <= 0;
        expect(inRange && exact.stripTrailingZeros().scale() <= 0, schema, value);
        return exact.longValue();
    }

    private static double readDouble(Schema schema, JsonNode value) throws SchemaMismatchException {
        expect(value.isNumber() || JsonScalars.isNotFinite(value), schema, value);
        return JsonScalars.floatingPoint(value, schema.getType() == Schema.Type.FLOAT);
    }

    private byte[] bytes(Schema schema, JsonNode value) throws SchemaMismatchException {
        if (value.isNumber() && LogicalValues.isDecimal(schema)) {
            return LogicalValues.bytes(schema, value.decimalValue()).orElseThrow();
        }
        expect(value.isTextual(), schema, value);
        return AvroBytes.read(schema, value, inDefault ? JsonNotation.AVRO : notation);
    }

    private void writeFixed(Schema schema, byte[] bytes) throws SchemaMismatchException {
        if (bytes.length != schema.getFixedSize()) {
            throw new SchemaMismatchException(describe(schema) + " requires " + schema.getFixedSize()
                    + " bytes, but the value has " + bytes.length);
        }
        output.writeFixed(bytes);
    }

    private void writeEnum(Schema schema, JsonNode value) throws SchemaMismatchException {
        expect(value.isTextual(), schema, value);
        if (!schema.hasEnumSymbol(value.textValue())) {
            throw new SchemaMismatchException(describe(schema) + " has no symbol "
                    + JsonTrees.describe(value).substring("the string ".length()) + ". Valid symbols: "
                    + Names.list(schema.getEnumSymbols()));
        }
        output.writeLong(schema.getEnumOrdinal(value.textValue()));
    }

    private void writeList(Schema schema, JsonNode value) throws SchemaMismatchException {
        expect(value.isArray(), schema, value);
        if (!value.isEmpty()) {
            output.writeLong(value.size());
        }
        for (int index = 0; index < value.size(); index++) {
            try {
                write(schema.getElementType(), value.get(index));
            } catch (SchemaMismatchException misfit) {
                throw misfit.atIndex(index);
            }
        }
        output.writeLong(0);
    }

    private void writeMap(Schema schema, JsonNode value) throws SchemaMismatchException {
        expect(value.isObject(), schema, value);
        if (!value.isEmpty()) {
            output.writeLong(value.size());
        }
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            output.writeBytes(JsonScalars.text(entry.getKey()).getBytes(StandardCharsets.UTF_8));
            try {
                write(schema.getValueType(), entry.getValue());
            } catch (SchemaMismatchException misfit) {
                throw misfit.inField(entry.getKey());
            }
        }
        output.writeLong(0);
    }

    private void writeRecord(Schema schema, JsonNode value) throws SchemaMismatchException {
        expect(value.isObject(), schema, value);
        int known = 0;
        for (Schema.Field field : schema.getFields()) {
            JsonNode given = value.get(field.name());
            known += given == null ? 0 : 1;
            try {
                if (given == null) {
                    writeMissing(field);
                } else {
                    write(field.schema(), given);
                }
            } catch (SchemaMismatchException misfit) {
                throw misfit.inField(field.name());
            }
        }
        if (known < value.size()) {
            throw unknownField(schema, value);
        }
    }

    private void writeMissing(Schema.Field field) throws SchemaMismatchException {
        if (field.hasDefaultValue()) {
            boolean before = inDefault;
            inDefault = true;
            try {
                write(field.schema(), DefaultValues.tree(field.defaultVal()));
            } finally {
                inDefault = before;
            }
        } else if (field.schema().isNullable()) {
            write(field.schema(), DefaultValues.tree(null));
        } else {
            throw new SchemaMismatchException("the field is missing and has no default value");
        }
    }

    private static SchemaMismatchException unknownField(Schema schema, JsonNode value) {
        for (Iterator<String> names = value.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (schema.getField(name) == null) {
                return new SchemaMismatchException(describe(schema) + " has no field " + name + ". Valid fields: "
                        + Names.list(schema.getFields().stream()
                                .map(Schema.Field::name)
                                .toList()));
            }
        }
        throw new IllegalStateException("no unknown field found");
    }

    private void writeUnion(Schema union, JsonNode value) throws SchemaMismatchException {
        Integer named = value.isObject() && value.size() == 1 && !inDefault
                ? union.getIndexNamed(value.fieldNames().next())
                : null;
        if (named != null && notation != JsonNotation.PLAIN) {
            writeNamed(union, named, value);
            return;
        }
        Map<Schema, byte[]> accepting = new LinkedHashMap<>();
        List<SchemaMismatchException> mismatches = new ArrayList<>();
        for (Schema branch : union.getTypes()) {
            if (canHold(branch, value) && (accepting.isEmpty() || !inDefault)) {
                tryBranch(branch, value, mismatches).ifPresent(bytes -> accepting.put(branch, bytes));
            }
        }
        if (accepting.isEmpty()) {
            if (named == null) {
                throw closestMismatch(union, value, mismatches);
            }
            writeNamed(union, named, value);
            return;
        }
        Schema chosen = UnionBranches.choose(List.copyOf(accepting.keySet()), value);
        output.writeLong(union.getIndexNamed(chosen.getFullName()));
        output.writeFixed(Objects.requireNonNull(accepting.get(chosen)));
    }

    /** Returns whether a type has any value of this JSON type. */
    private static boolean canHold(Schema schema, JsonNode value) {
        return switch (schema.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT, LONG -> value.isNumber() || (value.isTextual() && schema.getLogicalType() != null);
            case FLOAT, DOUBLE -> value.isNumber() || JsonScalars.isNotFinite(value);
            case STRING, ENUM, BYTES, FIXED ->
                value.isTextual() || (value.isNumber() && LogicalValues.isDecimal(schema));
            case ARRAY -> value.isArray();
            case MAP, RECORD, UNION -> value.isObject();
        };
    }

    private static SchemaMismatchException closestMismatch(
            Schema union, JsonNode value, List<SchemaMismatchException> mismatches) {
        return mismatches.stream()
                .max(Comparator.comparingInt(SchemaMismatchException::depth))
                .filter(closest -> closest.depth() > 0 || mismatches.size() == 1)
                .orElseGet(() -> new SchemaMismatchException("expected "
                        + Names.either(union.getTypes().stream()
                                .map(AvroJsonReader::describe)
                                .toList()) + ", but found " + JsonTrees.describe(value)));
    }

    /** Returns the encoding of a value in one branch, or adds to {@code mismatches}. */
    private Optional<byte[]> tryBranch(Schema branch, JsonNode value, List<SchemaMismatchException> mismatches)
            throws SchemaMismatchException {
        if (++tries > MAX_TRIES) {
            throw SchemaMismatchException.ambiguous(
                    "too many union branches were tried. Specify the branch, as in {\"string\": \"…\"}");
        }
        AvroOutput enclosing = output;
        output = new AvroOutput();
        try {
            return Optional.of(read(branch, value));
        } catch (SchemaMismatchException mismatch) {
            if (mismatch.isAmbiguous()) {
                throw mismatch;
            }
            mismatches.add(mismatch);
            return Optional.empty();
        } finally {
            output = enclosing;
        }
    }

    private void writeNamed(Schema schema, int index, JsonNode value) throws SchemaMismatchException {
        String name = value.fieldNames().next();
        output.writeLong(index);
        try {
            write(schema.getTypes().get(index), value.get(name));
        } catch (SchemaMismatchException misfit) {
            throw misfit.inField(name);
        }
    }
}

package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.JsonTrees;
import io.millrace.feature.schemas.type.Names;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * Converts JSON to Avro's binary encoding and reports mismatches. A missing field takes its default, or null if its
 * type allows that. Confined to one encoding.
 *
 * <p>A union value is tried against each branch in order, or may name its branch as in Avro's JSON encoding. Both
 * notations are always accepted. {@link JsonForm} decides which one wins if a value is ambiguous.
 */
final class AvroJsonReader {
    /** The total number of union branches to try. Nested unions would otherwise multiply the attempts. */
    private static final int MAX_TRIES = 200_000;

    private final AvroOutput output = new AvroOutput();
    private final JsonForm form;

    /**
     * Whether a default value is being written. Defaults use unnamed union values and the underlying form of logical
     * types.
     */
    private boolean inDefault;

    private int tries;

    AvroJsonReader(JsonForm form) {
        this.form = form;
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
                output.writeBytes(value.textValue().getBytes(StandardCharsets.UTF_8));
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

    private boolean stored() {
        return inDefault || form == JsonForm.TYPED;
    }

    private long number(Schema schema, JsonNode value, long least, long most) throws SchemaMismatchException {
        if (value.isTextual() && schema.getLogicalType() != null) {
            Optional<Long> time = LogicalValues.number(LogicalValues.name(schema), value.textValue());
            if (time.isPresent()) {
                return time.get();
            }
        }
        expect(value.isNumber(), schema, value);
        BigDecimal exact = value.decimalValue();
        boolean inRange =
                exact.compareTo(BigDecimal.valueOf(least)) >= 0 && exact.compareTo(BigDecimal.valueOf(most)) <= 0;
        expect(inRange && exact.remainder(BigDecimal.ONE).signum() == 0, schema, value);
        return exact.longValue();
    }

    /** JSON has no NaN or infinity, so they are given as strings. */
    private static double readDouble(Schema schema, JsonNode value) throws SchemaMismatchException {
        if (value.isTextual()) {
            switch (value.textValue()) {
                case "NaN" -> {
                    return Double.NaN;
                }
                case "Infinity" -> {
                    return Double.POSITIVE_INFINITY;
                }
                case "-Infinity" -> {
                    return Double.NEGATIVE_INFINITY;
                }
                default -> {}
            }
        }
        expect(value.isNumber(), schema, value);
        return value.doubleValue();
    }

    private byte[] bytes(Schema schema, JsonNode value) throws SchemaMismatchException {
        if (schema.getLogicalType() != null) {
            Optional<byte[]> logical = logicalBytes(schema, value);
            if (logical.isPresent()) {
                return logical.get();
            }
        }
        expect(value.isTextual(), schema, value);
        String text = value.textValue();
        if (text.chars().anyMatch(each -> each > 0xFF)) {
            throw new SchemaMismatchException("expected one character from \\u0000 to \\u00ff per byte, but found \""
                    + text.substring(0, Math.min(text.length(), 40)) + "\"");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private Optional<byte[]> logicalBytes(Schema schema, JsonNode value) throws SchemaMismatchException {
        if (value.isNumber()) {
            return LogicalValues.bytes(schema, value.decimalValue());
        }
        // A raw fixed value has one character per byte. A formatted UUID or duration is longer.
        boolean isStored = stored()
                && (schema.getType() != Schema.Type.FIXED || value.asText().length() == schema.getFixedSize());
        if (!value.isTextual() || isStored) {
            return Optional.empty();
        }
        if (LogicalValues.name(schema).endsWith("decimal")) {
            try {
                return LogicalValues.bytes(schema, new BigDecimal(value.textValue()));
            } catch (NumberFormatException notDecimal) {
                throw new SchemaMismatchException(
                        "expected a decimal as a number such as 12.50, but found " + JsonTrees.describe(value));
            }
        }
        return LogicalValues.fixed(schema, value.textValue());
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
            output.writeBytes(entry.getKey().getBytes(StandardCharsets.UTF_8));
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

    private void writeUnion(Schema schema, JsonNode value) throws SchemaMismatchException {
        boolean namesFirst = form == JsonForm.TYPED && !inDefault;
        Integer named = value.isObject() && value.size() == 1
                ? schema.getIndexNamed(value.fieldNames().next())
                : null;
        if (named != null && namesFirst) {
            writeNamed(schema, named, value);
            return;
        }
        SchemaMismatchException best = null;
        int begin = output.size();
        for (int index = 0; index < schema.getTypes().size(); index++) {
            try {
                tryBranch(schema, index, value);
                return;
            } catch (SchemaMismatchException misfit) {
                output.truncateTo(begin);
                best = best == null || misfit.depth() > best.depth() ? misfit : best;
            }
        }
        if (named != null) {
            writeNamed(schema, named, value);
            return;
        }
        if (best != null && (best.depth() > 0 || schema.getTypes().size() == 1)) {
            throw best;
        }
        throw new SchemaMismatchException("expected "
                + Names.either(
                        schema.getTypes().stream().map(AvroJsonReader::describe).toList()) + ", but found "
                + JsonTrees.describe(value));
    }

    private void tryBranch(Schema schema, int index, JsonNode value) throws SchemaMismatchException {
        if (++tries > MAX_TRIES) {
            throw new SchemaMismatchException(
                    "too many union branches were tried. Specify the branch, as in {\"string\": \"…\"}");
        }
        output.writeLong(index);
        write(schema.getTypes().get(index), value);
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

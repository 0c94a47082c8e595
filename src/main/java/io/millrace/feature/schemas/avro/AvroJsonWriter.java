package io.millrace.feature.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.filter.JsonTokens;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.avro.Schema;

/** Converts one value from Avro's binary encoding to JSON in a single pass. Confined to one decoding. */
final class AvroJsonWriter {
    /** Limits zero-length array elements, whose count the input size does not bound. */
    private static final int MAX_EMPTY_ELEMENTS = 10_000;

    private final AvroInput input;
    private final JsonGenerator json;
    private final boolean plain;
    private int emptyElements;

    AvroJsonWriter(AvroInput input, JsonGenerator json, JsonForm form) {
        this.input = input;
        this.json = json;
        this.plain = form == JsonForm.PLAIN;
    }

    void write(Schema schema) throws IOException, SchemaMismatchException {
        switch (schema.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readBoolean());
            case INT -> writeNumber(schema, input.readInt());
            case LONG -> writeNumber(schema, input.readLong());
            case FLOAT -> json.writeNumber(input.readFloat());
            case DOUBLE -> json.writeNumber(input.readDouble());
            case STRING -> writeString(input.readBytes());
            case BYTES -> writeBytes(schema, input.readBytes());
            case FIXED -> writeBytes(schema, input.readFixed(schema.getFixedSize()));
            case ENUM ->
                json.writeString(schema.getEnumSymbols()
                        .get(index(schema.getEnumSymbols().size(), "enum " + schema.getFullName())));
            case ARRAY -> writeList(schema.getElementType());
            case MAP -> writeMap(schema.getValueType());
            case UNION -> writeUnion(schema);
            case RECORD -> writeRecord(schema);
        }
    }

    private void writeString(byte[] utf8) throws IOException {
        if (json instanceof JsonTokens tokens) {
            tokens.writeUtf8(utf8);
        } else {
            json.writeString(new String(utf8, StandardCharsets.UTF_8));
        }
    }

    private void writeNumber(Schema schema, long value) throws IOException {
        Optional<String> text = plain && schema.getLogicalType() != null
                ? LogicalValues.text(LogicalValues.name(schema), value)
                : Optional.empty();
        if (text.isPresent()) {
            json.writeString(text.get());
        } else {
            json.writeNumber(value);
        }
    }

    /** Bytes without a logical type become a string with one character per byte, as in Avro's JSON encoding. */
    private void writeBytes(Schema schema, byte[] bytes) throws IOException, SchemaMismatchException {
        if (plain && schema.getLogicalType() != null) {
            Optional<BigDecimal> decimal = LogicalValues.decimal(schema, bytes);
            if (decimal.isPresent()) {
                json.writeNumber(decimal.get());
                return;
            }
            Optional<String> text = LogicalValues.text(schema, bytes);
            if (text.isPresent()) {
                json.writeString(text.get());
                return;
            }
        }
        json.writeString(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    private int index(int count, String of) throws SchemaMismatchException {
        long index = input.readLong();
        if (index < 0 || index >= count) {
            throw new SchemaMismatchException("index " + index + " is out of range for " + of + " of size " + count);
        }
        return (int) index;
    }

    private void writeList(Schema elementType) throws IOException, SchemaMismatchException {
        json.writeStartArray();
        int index = 0;
        for (long left = input.readBlockSize(); left > 0; left = input.readBlockSize()) {
            for (; left > 0; left--, index++) {
                int before = input.position();
                try {
                    write(elementType);
                } catch (SchemaMismatchException misfit) {
                    throw misfit.atIndex(index);
                }
                countEmpty(before);
            }
        }
        json.writeEndArray();
    }

    private void countEmpty(int before) throws SchemaMismatchException {
        if (input.position() == before && ++emptyElements > MAX_EMPTY_ELEMENTS) {
            throw new SchemaMismatchException("more than " + MAX_EMPTY_ELEMENTS + " zero-length elements");
        }
    }

    private void writeMap(Schema valueType) throws IOException, SchemaMismatchException {
        json.writeStartObject();
        for (long left = input.readBlockSize(); left > 0; left = input.readBlockSize()) {
            for (; left > 0; left--) {
                String key = new String(input.readBytes(), StandardCharsets.UTF_8);
                json.writeFieldName(key);
                try {
                    write(valueType);
                } catch (SchemaMismatchException misfit) {
                    throw misfit.inField(key);
                }
            }
        }
        json.writeEndObject();
    }

    private void writeUnion(Schema schema) throws IOException, SchemaMismatchException {
        Schema branch = schema.getTypes().get(index(schema.getTypes().size(), "a union"));
        if (plain || branch.getType() == Schema.Type.NULL) {
            write(branch);
            return;
        }
        json.writeStartObject();
        json.writeFieldName(branch.getFullName());
        write(branch);
        json.writeEndObject();
    }

    private void writeRecord(Schema schema) throws IOException, SchemaMismatchException {
        json.writeStartObject();
        for (Schema.Field field : schema.getFields()) {
            json.writeFieldName(field.name());
            try {
                write(field.schema());
            } catch (SchemaMismatchException misfit) {
                throw misfit.inField(field.name());
            }
        }
        json.writeEndObject();
    }
}

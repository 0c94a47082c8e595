package io.millrace.feature.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.millrace.feature.schemas.type.JsonForm;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes messages as JSON. The typed form is Protobuf's standard mapping, with camel-case names and 64-bit integers as
 * strings. The plain form uses the declared names and JSON numbers, so that filters can compare them. Fields without
 * presence are always written. Confined to one decoding.
 */
final class MessageJsonWriter {
    private final JsonGenerator json;
    private final boolean plain;
    private final WellKnownWriter wellKnown;

    /** @param file the file in which the types of {@code Any} values are resolved */
    MessageJsonWriter(JsonGenerator json, JsonForm form, FileDescriptor file) {
        this.json = json;
        this.plain = form == JsonForm.PLAIN;
        this.wellKnown = new WellKnownWriter(json, this, file);
    }

    /** @param typeName the type name to include in the object, if any */
    void write(Message message, Optional<String> typeName) throws IOException {
        if (typeName.isEmpty() && wellKnown.write(message)) {
            return;
        }
        json.writeStartObject();
        if (typeName.isPresent()) {
            json.writeStringField("@type", typeName.get());
        }
        fields(message);
        json.writeEndObject();
    }

    void write(Message message) throws IOException {
        write(message, Optional.empty());
    }

    void fields(Message message) throws IOException {
        Descriptor type = message.getDescriptorForType();
        for (FieldDescriptor field : type.getFields()) {
            if (!field.isRepeated() && field.hasPresence() && !message.hasField(field)) {
                continue;
            }
            json.writeFieldName(plain ? field.getName() : field.getJsonName());
            if (field.isMapField()) {
                writeMap(field, (List<?>) message.getField(field));
            } else if (field.isRepeated()) {
                json.writeStartArray();
                for (Object element : (List<?>) message.getField(field)) {
                    value(field, element);
                }
                json.writeEndArray();
            } else {
                value(field, message.getField(field));
            }
        }
    }

    private void writeMap(FieldDescriptor field, List<?> entries) throws IOException {
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor value = field.getMessageType().findFieldByNumber(2);
        Map<String, Object> values = new LinkedHashMap<>(); // For duplicate keys, the last entry wins.
        for (Object each : entries) {
            Message entry = (Message) each;
            values.put(keyText(key, entry.getField(key)), entry.getField(value));
        }
        json.writeStartObject();
        for (Map.Entry<String, Object> entry : values.entrySet()) {
            json.writeFieldName(entry.getKey());
            value(value, entry.getValue());
        }
        json.writeEndObject();
    }

    private static String keyText(FieldDescriptor type, Object key) {
        return switch (type.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) key);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) key);
            default -> key.toString();
        };
    }

    void value(FieldDescriptor field, Object value) throws IOException {
        switch (field.getType()) {
            case UINT32, FIXED32 -> json.writeNumber(Integer.toUnsignedLong((Integer) value));
            case INT32, SINT32, SFIXED32 -> json.writeNumber((Integer) value);
            case INT64, SINT64, SFIXED64 -> {
                if (plain) {
                    json.writeNumber((Long) value);
                } else {
                    json.writeString(value.toString());
                }
            }
            case UINT64, FIXED64 -> {
                String digits = Long.toUnsignedString((Long) value);
                if (plain) {
                    json.writeNumber(new BigInteger(digits));
                } else {
                    json.writeString(digits);
                }
            }
            case FLOAT -> json.writeNumber((Float) value);
            case DOUBLE -> json.writeNumber((Double) value);
            case BOOL -> json.writeBoolean((Boolean) value);
            case STRING -> json.writeString((String) value);
            case BYTES -> json.writeString(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
            case ENUM -> constant((EnumValueDescriptor) value);
            case MESSAGE, GROUP -> write((Message) value);
        }
    }

    private void constant(EnumValueDescriptor value) throws IOException {
        if (value.getType().getFullName().equals("google.protobuf.NullValue")) {
            json.writeNull();
        } else if (value.getIndex() < 0) { // The writer's schema has enum values that this one lacks.
            json.writeNumber(value.getNumber());
        } else {
            json.writeString(value.getName());
        }
    }
}

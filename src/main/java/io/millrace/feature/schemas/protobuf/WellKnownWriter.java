package io.millrace.feature.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.millrace.feature.schemas.protobuf.descriptor.FieldWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the well-known types that have a special JSON mapping, such as timestamps, wrappers and {@code Any}. Confined
 * to one decoding.
 */
final class WellKnownWriter {
    static final Set<String> WRAPPERS = Set.of(
            "google.protobuf.DoubleValue",
            "google.protobuf.FloatValue",
            "google.protobuf.Int64Value",
            "google.protobuf.UInt64Value",
            "google.protobuf.Int32Value",
            "google.protobuf.UInt32Value",
            "google.protobuf.BoolValue",
            "google.protobuf.StringValue",
            "google.protobuf.BytesValue");

    private final JsonGenerator json;
    private final MessageJsonWriter messages;
    private final FileDescriptor file;

    WellKnownWriter(JsonGenerator json, MessageJsonWriter messages, FileDescriptor file) {
        this.json = json;
        this.messages = messages;
        this.file = file;
    }

    /** Writes the message if it is a well-known type. */
    boolean write(Message message) throws IOException {
        String name = message.getDescriptorForType().getFullName();
        if (!name.startsWith("google.protobuf.")) {
            return false;
        }
        switch (name) {
            case "google.protobuf.Timestamp" -> {
                return timestamp(number(message, 1), number(message, 2));
            }
            case "google.protobuf.Duration" -> json.writeString(duration(number(message, 1), number(message, 2)));
            case "google.protobuf.FieldMask" ->
                json.writeString(((List<?>) field(message, 1))
                        .stream()
                                .map(path -> FieldWriter.jsonName(path.toString()))
                                .collect(Collectors.joining(",")));
            case "google.protobuf.Any" -> any((String) field(message, 1), (ByteString) field(message, 2));
            case "google.protobuf.Struct" -> struct(message);
            case "google.protobuf.ListValue" -> elements((List<?>) field(message, 1));
            case "google.protobuf.Value" -> value(message);
            default -> {
                if (!WRAPPERS.contains(name)) {
                    return false;
                }
                FieldDescriptor wrapped = message.getDescriptorForType().findFieldByNumber(1);
                messages.value(wrapped, message.getField(wrapped));
            }
        }
        return true;
    }

    private static Object field(Message message, int number) {
        return message.getField(message.getDescriptorForType().findFieldByNumber(number));
    }

    private static long number(Message message, int number) {
        return ((Number) field(message, number)).longValue();
    }

    /** A timestamp outside the ISO range is written as an object of its fields. */
    private boolean timestamp(long seconds, long nanos) throws IOException {
        try {
            json.writeString(Instant.ofEpochSecond(seconds, nanos).toString());
            return true;
        } catch (DateTimeException | ArithmeticException outOfRange) {
            return false;
        }
    }

    private static String duration(long seconds, long nanos) {
        String sign = seconds < 0 || nanos < 0 ? "-" : "";
        String fraction = nanos == 0
                ? ""
                : String.format(Locale.ROOT, ".%09d", Math.abs(nanos)).replaceFirst("(000){1,2}$", "");
        return sign + Long.toUnsignedString(Math.abs(seconds)) + fraction + "s";
    }

    private void any(String url, ByteString bytes) throws IOException {
        Optional<Descriptor> type = KnownMessages.find(file, url.substring(url.lastIndexOf('/') + 1));
        json.writeStartObject();
        if (!url.isEmpty()) {
            json.writeStringField("@type", url);
        }
        if (type.isEmpty()) {
            if (!bytes.isEmpty()) {
                json.writeStringField("value", Base64.getEncoder().encodeToString(bytes.toByteArray()));
            }
        } else {
            Message message = DynamicMessage.parseFrom(type.get(), bytes);
            if (hasOwnJson(type.get().getFullName())) {
                json.writeFieldName("value");
                messages.write(message);
            } else {
                messages.fields(message);
            }
        }
        json.writeEndObject();
    }

    static boolean hasOwnJson(String name) {
        return WRAPPERS.contains(name)
                || Set.of(
                                "google.protobuf.Timestamp",
                                "google.protobuf.Duration",
                                "google.protobuf.FieldMask",
                                "google.protobuf.Any",
                                "google.protobuf.Struct",
                                "google.protobuf.ListValue",
                                "google.protobuf.Value")
                        .contains(name);
    }

    private void struct(Message message) throws IOException {
        json.writeStartObject();
        for (Object each : (List<?>) field(message, 1)) {
            json.writeFieldName((String) field((Message) each, 1));
            messages.write((Message) field((Message) each, 2));
        }
        json.writeEndObject();
    }

    private void elements(List<?> values) throws IOException {
        json.writeStartArray();
        for (Object value : values) {
            messages.write((Message) value);
        }
        json.writeEndArray();
    }

    private void value(Message message) throws IOException {
        for (FieldDescriptor kind : message.getDescriptorForType().getFields()) {
            if (message.hasField(kind)) {
                messages.value(kind, message.getField(kind));
                return;
            }
        }
        json.writeNull();
    }
}

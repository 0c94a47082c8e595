package io.millrace.feature.search.output;

import com.fasterxml.jackson.core.JsonGenerator;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.InternalTopicCodec;
import io.millrace.filter.CandidateRecord;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decodes the records of internal topics to JSON, as the events that the coordinators read from them. Immutable. */
public final class InternalRecordDecoder {
    static final InternalRecordDecoder NONE = new InternalRecordDecoder(List.of());

    private final Map<String, EventCodec<?>> codecs = new HashMap<>();

    public InternalRecordDecoder(List<InternalTopicCodec> known) {
        known.forEach(entry -> codecs.put(entry.topic(), entry.codec()));
    }

    /** Decodes a record. Returns empty for user topics and unknown record types. */
    Optional<String> decode(String topic, CandidateRecord record) {
        EventCodec<?> codec = codecs.get(topic);
        ByteBuffer key = record.key();
        if (codec == null || key == null) {
            return Optional.empty();
        }
        ByteBuffer value = record.value();
        try {
            return codec.decode(key.duplicate(), value == null ? null : value.duplicate())
                    .map(InternalRecordDecoder::toJson);
        } catch (RuntimeException notOurs) {
            return Optional.empty(); // The record is corrupt or from a newer version, so its raw bytes are shown.
        }
    }

    private static String toJson(Object event) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = RecordJson.JSON.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("event", event.getClass().getSimpleName());
            fields(json, (Record) event);
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
        return text.toString();
    }

    private static void fields(JsonGenerator json, Record record) throws IOException {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                component.getAccessor().setAccessible(true);
                json.writeFieldName(component.getName());
                write(json, component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException("cannot access record component " + component, impossible);
            }
        }
    }

    private static void write(JsonGenerator json, Object value) throws IOException {
        Object there = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (there == null) {
            json.writeNull();
        } else if (there instanceof Number number) {
            json.writeNumber(number.toString());
        } else if (there instanceof Boolean flag) {
            json.writeBoolean(flag);
        } else if (there instanceof Collection<?> elements) {
            json.writeStartArray();
            for (Object element : elements) {
                write(json, element);
            }
            json.writeEndArray();
        } else if (there instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                write(json, entry.getValue());
            }
            json.writeEndObject();
        } else if (there instanceof Record record
                && !(there instanceof TopicPartition)
                && !(there instanceof TopicId)) {
            json.writeStartObject();
            fields(json, record);
            json.writeEndObject();
        } else {
            json.writeString(there.toString());
        }
    }
}

package io.millrace.http.decoding;

import com.fasterxml.jackson.core.JsonGenerator;
import io.millrace.log.record.SchemaTag;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the writer schema of a key or value. Immutable.
 *
 * @param type the schema format, such as AVRO; empty if no schema has this ID
 * @param name the fully qualified name of the record or message, if it has one
 * @param problem the reason why the payload was not decoded, if it was not
 */
public record PayloadSchema(SchemaTag tag, Optional<String> type, Optional<String> name, Optional<String> problem) {
    /** Returns the fields to report, by name. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        switch (tag) {
            case SchemaTag.Id named -> fields.put("id", named.id());
            case SchemaTag.Guid named -> fields.put("guid", named.guid().toString());
        }
        type.ifPresent(known -> fields.put("type", known));
        name.ifPresent(known -> fields.put("name", known));
        problem.ifPresent(message -> fields.put("problem", message));
        return fields;
    }

    /** Writes the fields as one JSON object. */
    public void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        for (Map.Entry<String, Object> field : fields().entrySet()) {
            json.writeObjectField(field.getKey(), field.getValue());
        }
        json.writeEndObject();
    }
}

package io.millrace.metadata.imported;

import java.util.Map;

/**
 * A decoded Kafka metadata record. Immutable.
 *
 * @param kind Kafka's record name, such as {@code AccessControlEntryRecord}
 * @param fields keyed by Kafka's field names, list elements by index, such as {@code Entity.0.EntityType}. Bytes are
 *     base64, IDs are in Kafka's string form, and enums are Kafka's numeric codes. Null fields are omitted.
 */
public record KafkaRecord(String kind, Map<String, String> fields) {
    public KafkaRecord {
        fields = Map.copyOf(fields);
    }

    /** Omits the fields, which may include user credentials. */
    @Override
    public String toString() {
        return kind;
    }

    /** Returns a required field. */
    public String text(String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException(kind + " has no field " + name);
        }
        return value;
    }

    /** Returns a required numeric field. */
    public long number(String name) {
        return Long.parseLong(text(name));
    }
}

package io.millrace.feature.schemas.type;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The schema format. The names are those of Schema Registry, and appear in its responses and in {@code _schemas}. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON;

    /** Returns the type with this name, ignoring case. */
    public static Optional<SchemaType> fromName(String name) {
        String wanted = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(type -> type.name().equals(wanted))
                .findFirst();
    }
}

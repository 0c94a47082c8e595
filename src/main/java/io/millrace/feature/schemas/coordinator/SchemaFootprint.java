package io.millrace.feature.schemas.coordinator;

import io.millrace.feature.schemas.type.SchemaReference;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the heap size of the parts of a {@link SchemaCatalog}, which holds no schema texts. Stateless. */
final class SchemaFootprint {
    /** A version, its subject, and their entries in the indexes. */
    private static final int VERSION_BYTES = 500;

    private static final int ENTRY_BYTES = 150;
    private static final int REFERENCE_BYTES = 350;

    private SchemaFootprint() {}

    static long of(SchemaVersion version) {
        long bytes = VERSION_BYTES + of(version.subject()) + ofJson(version.properties());
        for (SchemaReference reference : version.references()) {
            bytes += REFERENCE_BYTES
                    + reference.name().length()
                    + 2L * reference.subject().length();
        }
        return bytes;
    }

    /** The config or the mode of a subject; 0 if it has none. */
    static long ofSetting(SubjectName subject, @Nullable Object value) {
        return value == null ? 0 : ENTRY_BYTES + of(subject) + ofJson(value);
    }

    private static long of(SubjectName subject) {
        return subject.toString().length();
    }

    private static long ofJson(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return ofJson(map.keySet()) + ofJson(map.values());
        } else if (value instanceof Collection<?> items) {
            return items.stream()
                    .mapToLong(item -> ENTRY_BYTES / 2 + ofJson(item))
                    .sum();
        }
        return value instanceof String text ? text.length() : 0;
    }
}

package io.millrace.feature.iceberg.table.rows;

import io.millrace.common.Outcome;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.log.record.SchemaTag;
import java.io.IOException;
import java.util.Optional;

/** Resolves record schemas during translation. May block on the schema registry. Called once per schema and range. */
@FunctionalInterface
public interface RowSchemas {
    /**
     * Returns the schema, or an error if it is missing or cannot be parsed. The error message becomes the rejection
     * reason.
     *
     * @throws IOException if the schema registry is unavailable; the whole range must be retried later
     */
    Outcome<ParsedSchema> find(SchemaTag tag) throws IOException;

    /**
     * Returns the schema for keys or values that carry no schema ID. The result is empty if they are plain text or
     * bytes, and an error if the topic's configured schema does not exist.
     */
    default Optional<Outcome<SchemaTag>> defaultSchema(boolean isKey) {
        return Optional.empty();
    }
}

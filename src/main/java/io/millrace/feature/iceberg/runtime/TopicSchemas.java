package io.millrace.feature.iceberg.runtime;

import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.table.rows.RowSchemas;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.log.record.SchemaTag;
import java.io.IOException;
import java.util.Optional;

/**
 * Resolves the schemas of one topic's records. Immutable.
 *
 * @param key the schema for keys without a schema ID
 * @param value the schema for values without a schema ID
 */
record TopicSchemas(RowSchemas registry, Optional<Outcome<SchemaTag>> key, Optional<Outcome<SchemaTag>> value)
        implements RowSchemas {
    @Override
    public Outcome<ParsedSchema> find(SchemaTag tag) throws IOException {
        return registry.find(tag);
    }

    @Override
    public Optional<Outcome<SchemaTag>> defaultSchema(boolean isKey) {
        return isKey ? key : value;
    }
}

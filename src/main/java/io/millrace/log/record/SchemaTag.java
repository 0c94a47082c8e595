package io.millrace.log.record;

import java.util.UUID;

/** Identifies the schema of a record's key or value. */
public sealed interface SchemaTag {
    /** A schema ID, assigned by the registry. */
    record Id(int id) implements SchemaTag {
        @Override
        public String toString() {
            return "id " + id;
        }
    }

    /** A schema GUID, which is the same in every registry. */
    record Guid(UUID guid) implements SchemaTag {
        @Override
        public String toString() {
            return "GUID " + guid;
        }
    }
}

package io.millrace.feature.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;

/** The column shape of a part of a JSON document, and the reader for its values. Immutable. */
record JsonPart(Shape shape, Reader reader) {
    /** Writes a present, non-null value to its cell. Stateless. */
    @FunctionalInterface
    interface Reader {
        void read(JsonNode value, Cell cell, int level) throws SchemaMismatchException;
    }

    void readAny(JsonNode value, Cell cell, int level) throws SchemaMismatchException {
        if (value.isNull() || value.isMissingNode()) {
            cell.putNull(level);
        } else {
            reader.read(value, cell, level);
        }
    }
}

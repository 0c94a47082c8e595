package io.millrace.feature.schemas.protobuf;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;

/** The column shape of a part of a Protobuf message, and the reader for its values. Immutable. */
record MessagePart(Shape shape, Reader reader) {
    /** Writes one value, as returned by Protobuf reflection, to its cell. Stateless. */
    @FunctionalInterface
    interface Reader {
        void read(Object value, Cell cell, int level) throws SchemaMismatchException;
    }
}

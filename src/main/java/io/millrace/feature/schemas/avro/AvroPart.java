package io.millrace.feature.schemas.avro;

import io.millrace.feature.schemas.type.Cell;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;

/** The column shape of a part of an Avro schema, and the reader for its values. Immutable. */
record AvroPart(Shape shape, Reader reader) {
    /** Reads the next value from the input into its cell. Stateless. */
    @FunctionalInterface
    interface Reader {
        void read(AvroInput input, Cell cell, int level) throws SchemaMismatchException;
    }
}

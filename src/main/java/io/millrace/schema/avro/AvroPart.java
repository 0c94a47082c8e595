package io.millrace.schema.avro;

import io.millrace.schema.Cell;
import io.millrace.schema.SchemaMismatchException;
import io.millrace.schema.Shape;

/** The column shape of a part of an Avro schema, and the reader for its values. Immutable. */
record AvroPart(Shape shape, Reader reader) {
    /** Reads the next value from the input into its cell. Stateless. */
    @FunctionalInterface
    interface Reader {
        void read(AvroInput input, Cell cell, int level) throws SchemaMismatchException;
    }
}

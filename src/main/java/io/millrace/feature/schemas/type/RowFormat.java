package io.millrace.feature.schemas.type;

/** Converts records of one type to columns. Equal instances behave identically. Thread-safe. */
public interface RowFormat {
    /** Returns the shape of the records, in bounded time. Throws if it cannot be represented as a table. */
    Shape shape() throws SchemaMismatchException;

    /**
     * Writes one record to the cell. Throws if the bytes do not match the schema, in which case some cells may already
     * be written.
     *
     * @param cell the cell for the {@link #shape}
     */
    void read(FramedPayload payload, Cell cell) throws SchemaMismatchException;
}

package io.millrace.feature.schemas.type;

/**
 * Limits how far a schema is expanded into columns. Nested or recursive types let a short schema describe millions of
 * columns, or infinitely many. Confined to one traversal of a schema.
 */
public final class ColumnBudget {
    /** The maximum number of columns per schema, including nested ones. */
    public static final int MAX_COLUMNS = 5_000;

    /** The maximum nesting depth of records, lists and maps. Deeper values are stored as JSON in a string column. */
    public static final int MAX_DEPTH = 16;

    private int count;

    /** Counts one more column. */
    public void addColumn() throws SchemaMismatchException {
        if (++count > MAX_COLUMNS) {
            throw new SchemaMismatchException(
                    "the schema has more than " + MAX_COLUMNS + " columns, which is the maximum for a table");
        }
    }
}

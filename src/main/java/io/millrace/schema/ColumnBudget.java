package io.millrace.schema;

/**
 * How far a schema may be spread out into columns. A few lines can describe millions of them, or some without an end, by types that are made
 * of each other. Confined to one look at a schema.
 */
public final class ColumnBudget {
    /** Columns of one schema, with their parts. */
    public static final int MAX_COLUMNS = 5_000;

    /** Records, lists and maps within each other; what is further down is JSON in a column of text. */
    public static final int MAX_DEPTH = 16;

    private int count;

    /** Counts one more column. */
    public void take() throws MisfitException {
        if (++count > MAX_COLUMNS) {
            throw new MisfitException(
                    "the schema has more than " + MAX_COLUMNS + " columns, which is the maximum for a table");
        }
    }
}

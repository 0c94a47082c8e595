package io.millrace.cli.csv;

/** How the cells of a column become JSON. A type is never guessed from the cells. */
public enum ColumnType {
    /** The cell as it is. */
    STRING,
    /** A whole number of any length. */
    INTEGER,
    /** A decimal number, which keeps all its digits. */
    NUMBER,
    BOOLEAN,
    /** An ISO 8601 date, with or without a time, as a string. */
    DATE,
    /** A JSON value that is embedded as it is. */
    JSON
}

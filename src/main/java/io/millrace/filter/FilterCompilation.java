package io.millrace.filter;

/** The result of compiling a filter expression. */
public sealed interface FilterCompilation {
    /** The expression compiled successfully. */
    record Compiled(RecordFilter filter) implements FilterCompilation {}

    /**
     * The expression is invalid.
     *
     * @param line the 1-based line of the error
     * @param column the 1-based column of the error
     * @param message a user-facing description of the error and its fix
     */
    record Invalid(int line, int column, String message) implements FilterCompilation {}
}

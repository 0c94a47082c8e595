package io.millrace.feature.iceberg.runtime;

import java.io.IOException;

/** Thrown when a table cannot make progress. The message is user-facing. */
final class TableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TableException(String sentence) {
        super(sentence);
    }

    static boolean isExpected(Throwable failure) {
        return failure instanceof IOException || failure instanceof TableException;
    }

    /** The message for alerts and clients. That of an unexpected exception may quote record data, so it goes only to the log. */
    static String describe(Throwable failure) {
        return isExpected(failure) && failure.getMessage() != null
                ? failure.getMessage()
                : "Internal error (" + failure.getClass().getSimpleName()
                        + "). See the log of the table's coordinator.";
    }
}

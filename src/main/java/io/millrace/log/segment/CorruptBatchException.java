package io.millrace.log.segment;

import java.io.IOException;

/** Thrown when a file does not contain a valid batch where one is expected. */
public final class CorruptBatchException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptBatchException(String message) {
        super(message);
    }
}

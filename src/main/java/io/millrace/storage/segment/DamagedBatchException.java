package io.millrace.storage.segment;

import java.io.IOException;

/** Thrown when a file does not contain a valid batch where one is expected. */
public final class DamagedBatchException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedBatchException(String message) {
        super(message);
    }
}

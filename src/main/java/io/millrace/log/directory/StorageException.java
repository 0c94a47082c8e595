package io.millrace.log.directory;

import java.io.IOException;

/** Storage cannot start or continue. The message is user-facing and says what to do. */
public final class StorageException extends IOException {
    private static final long serialVersionUID = 1L;

    public StorageException(String message) {
        super(message);
    }

    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.millrace.log.backup;

import java.io.IOException;

/** A directory cannot be used as a backup. The message says why, and what to do. */
public final class BackupException extends IOException {
    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.millrace.metadata.log;

import java.io.IOException;

/** Thrown for metadata that this version does not support. The broker must be upgraded. */
public final class NewerVersionException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception with a user-facing message.
     *
     * @param what what was written, including the verb
     */
    NewerVersionException(String what) {
        super(what + " written by a newer version of Millrace; run that version instead");
    }
}

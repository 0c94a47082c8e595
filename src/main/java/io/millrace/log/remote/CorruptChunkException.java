package io.millrace.log.remote;

import java.io.IOException;

/** Thrown when record batch data is corrupt. The message is a fragment that says where. */
public final class CorruptChunkException extends IOException {
    private static final long serialVersionUID = 1L;

    public CorruptChunkException(String clause) {
        super(clause);
    }
}

package io.millrace.common.text;

import java.io.IOException;

/** Thrown when text cannot be decoded. The message is a clause that follows "cannot be read:". Immutable. */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    UnreadableTextException(String clause) {
        super(clause);
    }
}

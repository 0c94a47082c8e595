package io.millrace.storage.tier;

import java.io.IOException;

/** Bytes that are not the batches that were written; with a clause that says where. */
public final class DamagedBytesException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedBytesException(String clause) {
        super(clause);
    }
}

package io.millrace.http.cluster;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a read_committed consumer does with a transactional record. */
public enum TransactionState {
    /** It receives the record. */
    COMMITTED,
    /** It skips the record. */
    ABORTED,
    /** It waits, because this transaction or an earlier one in the partition is open. */
    OPEN,
    /** Not requested, or the record is not transactional. */
    UNKNOWN;

    /** Returns the value of the field {@code transaction_state}, or null if a record does not have it. */
    public @Nullable String label() {
        return this == UNKNOWN ? null : name().toLowerCase(Locale.ROOT);
    }
}

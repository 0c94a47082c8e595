package io.millrace.feature.search.query;

/**
 * A matching record, already serialized. Immutable by convention: the bytes are never modified. Equality is by
 * identity.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and copying each match would defeat the memory limit.
record Match(int partition, long offset, long timestampMs, byte[] json) {
    /** Returns the memory that this match retains. */
    int heldBytes() {
        return json.length + 64;
    }
}

package io.millrace.log.producer;

/** The source of an append, which determines how it is validated. */
public enum AppendOrigin {
    /** A producer. Requires exactly one batch, no control records and valid sequences. Cannot start a transaction. */
    CLIENT,
    /**
     * As {@link #CLIENT}, but the transaction coordinator has confirmed that this partition is part of the transaction.
     */
    VERIFIED_CLIENT,
    /** A coordinator of this cluster: control records allowed. */
    COORDINATOR,
    /**
     * As {@link #COORDINATOR}, for a marker with a bumped producer epoch (KIP-890). It takes effect only once, even if
     * it is repeated or delayed.
     */
    BUMPED_MARKER,
    /** Replication from the leader. Offsets and epochs are preserved. */
    REPLICATION;

    /** Returns whether the records come from a producer, which assigned their sequence numbers. */
    public boolean isFromProducer() {
        return this == CLIENT || this == VERIFIED_CLIENT;
    }
}

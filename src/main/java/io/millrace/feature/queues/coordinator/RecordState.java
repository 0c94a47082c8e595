package io.millrace.feature.queues.coordinator;

import io.millrace.common.Invariants;

/** The state of a record in a share group, with the codes that Kafka stores. */
public enum RecordState {
    /** Any consumer can acquire the record. */
    AVAILABLE(0),

    /** A consumer holds the acquisition lock. */
    ACQUIRED(1),

    /** The record was processed successfully. */
    ACKNOWLEDGED(2),

    /** The record has failed and is waiting to be written to the DLQ. */
    ARCHIVING(3),

    /** The record is no longer eligible for delivery. */
    ARCHIVED(4);

    private final int code;

    RecordState(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Returns whether the state is final. */
    public boolean isTerminal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }

    /** Returns the state with this stored code. */
    public static RecordState of(int code) {
        Invariants.check(code >= 0 && code < values().length, "unknown record state %d", code);
        return values()[code];
    }
}

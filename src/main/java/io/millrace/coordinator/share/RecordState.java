package io.millrace.coordinator.share;

import io.millrace.common.Invariants;

/** What became of a record in a share group, with the numbers that Kafka stores. */
public enum RecordState {
    /** Anybody may have it. */
    AVAILABLE(0),

    /** A consumer has it. */
    ACQUIRED(1),

    /** It was worked on. */
    ACKNOWLEDGED(2),

    /** It is given up, and its dead letter is not written yet. */
    ARCHIVING(3),

    /** It is given up. */
    ARCHIVED(4);

    private final int code;

    RecordState(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Whether nobody will have the record any more. */
    public boolean isTerminal() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }

    /** The state that is stored with this number. */
    public static RecordState of(int code) {
        Invariants.check(code >= 0 && code < values().length, "unknown record state %d", code);
        return values()[code];
    }
}

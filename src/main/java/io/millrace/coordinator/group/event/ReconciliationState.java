package io.millrace.coordinator.group.event;

/** The reconciliation state of a consumer group or streams group member. */
public enum ReconciliationState {
    /** The member owns the full assignment of its epoch. */
    STABLE(0),

    /** The member must revoke partitions and stays in its epoch until it confirms that. */
    UNREVOKED_PARTITIONS(1),

    /** The member is in the target epoch, but other members still own some of its partitions. */
    UNRELEASED_PARTITIONS(2);

    private final int code;

    ReconciliationState(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Streams group records number the states from 1. */
    int streamsCode() {
        return code + 1;
    }

    static ReconciliationState ofStreams(int code) {
        return of(code - 1);
    }

    static ReconciliationState of(int code) {
        if (code < 0 || code >= values().length) {
            throw new IllegalArgumentException("unknown member state " + code);
        }
        return values()[code];
    }
}

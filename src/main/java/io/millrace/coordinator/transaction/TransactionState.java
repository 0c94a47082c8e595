package io.millrace.coordinator.transaction;

import java.util.Optional;

/** The state of a transactional ID. */
public enum TransactionState {
    /** The producer has an epoch but no transaction yet. */
    EMPTY(0, "Empty"),
    /** Partitions were added and may hold uncommitted records. */
    ONGOING(1, "Ongoing"),
    /** The commit is irrevocable, and markers are being written. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** The abort is irrevocable, and markers are being written. */
    PREPARE_ABORT(3, "PrepareAbort"),
    /** Every partition has the commit marker. */
    COMPLETE_COMMIT(4, "CompleteCommit"),
    /** Every partition has the abort marker. */
    COMPLETE_ABORT(5, "CompleteAbort"),
    /** Kafka's state for an ID that is being expired. Never stored. */
    DEAD(6, "Dead"),
    /** Kafka's state for an abort that a new producer triggers. Never stored. */
    PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

    private final int code;
    private final String label;

    TransactionState(int code, String label) {
        this.code = code;
        this.label = label;
    }

    /** Returns the name that clients use. */
    public String label() {
        return label;
    }

    /** Returns the code in Kafka's records. */
    int code() {
        return code;
    }

    /** Returns the state with this code, if it is valid in a record. */
    static Optional<TransactionState> ofStored(int code) {
        for (TransactionState state : values()) {
            if (state.code == code && state != DEAD && state != PREPARE_EPOCH_FENCE) {
                return Optional.of(state);
            }
        }
        return Optional.empty();
    }

    /** Returns the state with this client-facing name. */
    public static Optional<TransactionState> ofLabel(String label) {
        for (TransactionState state : values()) {
            if (state.label.equals(label)) {
                return Optional.of(state);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the outcome is decided and markers are being written. */
    boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Returns whether no transaction is open, so that a new transaction or producer can start. */
    boolean isIdle() {
        return this == EMPTY || this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
    }
}

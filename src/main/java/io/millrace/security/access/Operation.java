package io.millrace.security.access;

import java.util.Optional;

/** An ACL operation, with the codes of the Kafka protocol. */
public enum Operation {
    /** Matches every operation. Valid only in ACLs. */
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14),
    TWO_PHASE_COMMIT(15);

    /** The bit mask of all operations. */
    static final int ALL_MASK = -1;

    private final int code;

    Operation(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Returns the operation with this code, or empty if the code is unknown. */
    public static Optional<Operation> of(int code) {
        int index = code - ALL.code;
        return index >= 0 && index < values().length ? Optional.of(values()[index]) : Optional.empty();
    }

    /** Returns this operation's bit in a mask. The layout is the same as Kafka's. */
    public int bit() {
        return 1 << code;
    }

    /** Returns the operations denied by an ACL that denies this one. */
    int deniedMask() {
        return this == ALL ? ALL_MASK : bit();
    }

    /**
     * Returns the operations allowed by an ACL that allows this one. Permission to modify a resource implies permission
     * to describe it.
     */
    int allowedMask() {
        return switch (this) {
            case ALL -> ALL_MASK;
            case READ, WRITE, DELETE, ALTER -> bit() | DESCRIBE.bit();
            case ALTER_CONFIGS -> bit() | DESCRIBE_CONFIGS.bit();
            default -> bit();
        };
    }
}

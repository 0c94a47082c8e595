package io.millrace.security.access;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.CLUSTER_ACTION;
import static io.millrace.security.access.Operation.CREATE;
import static io.millrace.security.access.Operation.CREATE_TOKENS;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE_TOKENS;
import static io.millrace.security.access.Operation.IDEMPOTENT_WRITE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.TWO_PHASE_COMMIT;
import static io.millrace.security.access.Operation.WRITE;

import java.util.Optional;

/** An ACL resource type, with its Kafka protocol code and its supported operations. */
public enum ResourceKind {
    TOPIC(2, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    GROUP(3, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
    CLUSTER(4, CREATE, ALTER, DESCRIBE, CLUSTER_ACTION, DESCRIBE_CONFIGS, ALTER_CONFIGS, IDEMPOTENT_WRITE),
    TRANSACTIONAL_ID(5, DESCRIBE, WRITE, TWO_PHASE_COMMIT),
    DELEGATION_TOKEN(6, DESCRIBE),
    USER(7, CREATE_TOKENS, DESCRIBE_TOKENS);

    private final int code;
    private final int operations;

    ResourceKind(int code, Operation... operations) {
        this.code = code;
        int bits = 0;
        for (Operation operation : operations) {
            bits |= operation.bit();
        }
        this.operations = bits;
    }

    public int code() {
        return code;
    }

    /** Returns the operations that this type supports, as a bit mask. */
    public int operations() {
        return operations;
    }

    /** Returns the type with this code, or empty if the code is unknown. */
    public static Optional<ResourceKind> of(int code) {
        int index = code - TOPIC.code;
        return index >= 0 && index < values().length ? Optional.of(values()[index]) : Optional.empty();
    }
}

package io.millrace.common;

import java.util.List;

/**
 * An expected error, as a value. It has a reason, which each protocol layer maps to its own error code, and a
 * user-facing message that says what happened, where, and what to do. Immutable.
 *
 * @param recordErrors the invalid records of a batch, in order; empty if the error is not about individual records
 */
public record OperationError(Reason reason, String message, List<RecordError> recordErrors) {
    public OperationError {
        recordErrors = List.copyOf(recordErrors);
    }

    public OperationError(Reason reason, String message) {
        this(reason, message, List.of());
    }

    /**
     * The error for one record of a batch.
     *
     * @param index the zero-based index of the record in its batch
     */
    public record RecordError(int index, String message) {}

    /** All expected error conditions. {@code api.ErrorCodes} maps each to exactly one Kafka error. */
    public enum Reason {
        UNKNOWN_TOPIC_OR_PARTITION,
        /** The topic is known to exist. */
        UNKNOWN_PARTITION,
        UNKNOWN_TOPIC_ID,
        INCONSISTENT_TOPIC_ID,
        NOT_LEADER,
        /** Like NOT_LEADER, but the leader is unknown because this broker is partitioned from the majority. */
        SEPARATED,
        LEADER_NOT_AVAILABLE,
        FENCED_LEADER_EPOCH,
        UNKNOWN_LEADER_EPOCH,
        OFFSET_OUT_OF_RANGE,
        OFFSET_NOT_AVAILABLE,
        STORAGE_ERROR,
        /** The records are in remote storage and cannot be read. Not retriable. */
        RECORDS_UNREADABLE,
        /** The write was rejected to keep the disk from filling up. Clients retry. */
        DISK_FULL,
        LOG_DIR_NOT_FOUND,
        CORRUPT_MESSAGE,
        INVALID_RECORD,
        INVALID_TIMESTAMP,
        MESSAGE_TOO_LARGE,
        RECORD_LIST_TOO_LARGE,
        UNSUPPORTED_COMPRESSION_TYPE,
        UNSUPPORTED_FOR_MESSAGE_FORMAT,
        INVALID_REQUIRED_ACKS,
        NOT_ENOUGH_REPLICAS,
        NOT_ENOUGH_REPLICAS_AFTER_APPEND,
        OUT_OF_ORDER_SEQUENCE,
        DUPLICATE_SEQUENCE,
        INVALID_PRODUCER_EPOCH,
        UNKNOWN_PRODUCER_ID,
        INVALID_TXN_STATE,
        TRANSACTION_COORDINATOR_FENCED,
        TRANSACTION_ABORTABLE,
        CONCURRENT_TRANSACTIONS,
        PRODUCER_FENCED,
        INVALID_PRODUCER_ID_MAPPING,
        INVALID_TRANSACTION_TIMEOUT,
        TRANSACTIONAL_ID_NOT_FOUND,
        NODE_NOT_AVAILABLE,
        OPERATION_NOT_ATTEMPTED,
        TIMED_OUT,
        THROTTLED,
        INVALID_TOPIC,
        TOPIC_NOT_ALLOWED,
        TOPIC_ALREADY_EXISTS,
        INVALID_PARTITIONS,
        INVALID_REPLICATION_FACTOR,
        INVALID_REPLICA_ASSIGNMENT,
        REASSIGNMENT_IN_PROGRESS,
        NO_REASSIGNMENT_IN_PROGRESS,
        INELIGIBLE_REPLICA,
        ELECTION_NOT_NEEDED,
        PREFERRED_LEADER_NOT_AVAILABLE,
        ELIGIBLE_LEADERS_NOT_AVAILABLE,
        BROKER_ID_NOT_REGISTERED,
        INCONSISTENT_CLUSTER_ID,
        INVALID_CONFIG,
        POLICY_VIOLATION,
        INVALID_REQUEST,
        /** The request is valid, but not in the current state of its target. */
        ILLEGAL_STATE,
        TOPIC_DELETION_DISABLED,
        COORDINATOR_NOT_AVAILABLE,
        NOT_COORDINATOR,
        COORDINATOR_LOAD_IN_PROGRESS,
        TOKENS_DISABLED,
        TOKEN_NOT_FOUND,
        TOKEN_EXPIRED,
        TOKEN_OWNER_MISMATCH,
        INVALID_GROUP_ID,
        GROUP_ID_NOT_FOUND,
        NON_EMPTY_GROUP,
        GROUP_SUBSCRIBED_TO_TOPIC,
        GROUP_MAX_SIZE_REACHED,
        UNKNOWN_MEMBER_ID,
        FENCED_INSTANCE_ID,
        UNRELEASED_INSTANCE_ID,
        ILLEGAL_GENERATION,
        FENCED_MEMBER_EPOCH,
        STALE_MEMBER_EPOCH,
        REBALANCE_IN_PROGRESS,
        INCONSISTENT_GROUP_PROTOCOL,
        INVALID_SESSION_TIMEOUT,
        UNSUPPORTED_ASSIGNOR,
        INVALID_REGULAR_EXPRESSION,
        OFFSET_METADATA_TOO_LARGE,
        UNSTABLE_OFFSET_COMMIT,
        INVALID_RECORD_STATE,
        SHARE_SESSION_NOT_FOUND,
        INVALID_SHARE_SESSION_EPOCH,
        SHARE_SESSION_LIMIT_REACHED,
        FENCED_STATE_EPOCH,
        STREAMS_INVALID_TOPOLOGY,
        /** The errors of consumers that a broker hosts. Kafka's consumer raises their equivalents in the client. */
        CONSUMER_EXISTS,
        TOO_MANY_CONSUMERS,
        INVALID_CONSUMER_CONFIG,
        ALREADY_SUBSCRIBED,
        NOT_SUBSCRIBED,
        NO_OFFSET_FOR_PARTITION,
        OUT_OF_MEMORY,
        UNSUPPORTED_VERSION,
        /** Something that the request needs has not started yet. */
        NOT_READY,
        SHUTTING_DOWN,
        UNKNOWN_SERVER_ERROR;

        /**
         * Parses a reason name received from another broker. A newer broker may send names that this version does not
         * know.
         */
        public static Reason named(String name) {
            for (Reason reason : values()) {
                if (reason.name().equals(name)) {
                    return reason;
                }
            }
            return UNKNOWN_SERVER_ERROR;
        }
    }
}

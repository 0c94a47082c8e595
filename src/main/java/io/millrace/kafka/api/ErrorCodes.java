package io.millrace.kafka.api;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The single mapping from internal errors to Kafka error codes. */
public final class ErrorCodes {
    private ErrorCodes() {}

    /** Returns the error of an outcome; NONE on success. */
    public static Errors of(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused
                ? of(refused.error().reason())
                : Errors.NONE;
    }

    /** Returns the code of an optional error; NONE if it is empty. */
    public static Errors of(Optional<OperationError> refusal) {
        return refusal.map(made -> of(made.reason())).orElse(Errors.NONE);
    }

    public static Errors of(OperationError.Reason reason) {
        return switch (reason) {
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_PARTITION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case UNKNOWN_TOPIC_ID -> Errors.UNKNOWN_TOPIC_ID;
            case INCONSISTENT_TOPIC_ID -> Errors.INCONSISTENT_TOPIC_ID;
            case NOT_LEADER, SEPARATED -> Errors.NOT_LEADER_OR_FOLLOWER;
            // As in Kafka outside of Metadata; LEADER_NOT_AVAILABLE in a fetch is fatal to a consumer.
            case LEADER_NOT_AVAILABLE -> Errors.NOT_LEADER_OR_FOLLOWER;
            case FENCED_LEADER_EPOCH -> Errors.FENCED_LEADER_EPOCH;
            case UNKNOWN_LEADER_EPOCH -> Errors.UNKNOWN_LEADER_EPOCH;
            case OFFSET_OUT_OF_RANGE -> Errors.OFFSET_OUT_OF_RANGE;
            case OFFSET_NOT_AVAILABLE -> Errors.OFFSET_NOT_AVAILABLE;
            case STORAGE_ERROR, DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case LOG_DIR_NOT_FOUND -> Errors.LOG_DIR_NOT_FOUND;
            case CORRUPT_MESSAGE -> Errors.CORRUPT_MESSAGE;
            case INVALID_RECORD -> Errors.INVALID_RECORD;
            case INVALID_TIMESTAMP -> Errors.INVALID_TIMESTAMP;
            case MESSAGE_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case RECORD_LIST_TOO_LARGE -> Errors.RECORD_LIST_TOO_LARGE;
            case UNSUPPORTED_COMPRESSION_TYPE -> Errors.UNSUPPORTED_COMPRESSION_TYPE;
            case UNSUPPORTED_FOR_MESSAGE_FORMAT -> Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT;
            case INVALID_REQUIRED_ACKS -> Errors.INVALID_REQUIRED_ACKS;
            case NOT_ENOUGH_REPLICAS -> Errors.NOT_ENOUGH_REPLICAS;
            case NOT_ENOUGH_REPLICAS_AFTER_APPEND -> Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
            case OUT_OF_ORDER_SEQUENCE -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case DUPLICATE_SEQUENCE -> Errors.DUPLICATE_SEQUENCE_NUMBER;
            case INVALID_PRODUCER_EPOCH -> Errors.INVALID_PRODUCER_EPOCH;
            case UNKNOWN_PRODUCER_ID -> Errors.UNKNOWN_PRODUCER_ID;
            case INVALID_TXN_STATE -> Errors.INVALID_TXN_STATE;
            case TRANSACTION_COORDINATOR_FENCED -> Errors.TRANSACTION_COORDINATOR_FENCED;
            case TRANSACTION_ABORTABLE -> Errors.TRANSACTION_ABORTABLE;
            case CONCURRENT_TRANSACTIONS -> Errors.CONCURRENT_TRANSACTIONS;
            case PRODUCER_FENCED -> Errors.PRODUCER_FENCED;
            case INVALID_PRODUCER_ID_MAPPING -> Errors.INVALID_PRODUCER_ID_MAPPING;
            case INVALID_TRANSACTION_TIMEOUT -> Errors.INVALID_TRANSACTION_TIMEOUT;
            case TRANSACTIONAL_ID_NOT_FOUND -> Errors.TRANSACTIONAL_ID_NOT_FOUND;
            case NODE_NOT_AVAILABLE -> Errors.BROKER_NOT_AVAILABLE;
            case OPERATION_NOT_ATTEMPTED -> Errors.OPERATION_NOT_ATTEMPTED;
            case TIMED_OUT -> Errors.REQUEST_TIMED_OUT;
            case THROTTLED -> Errors.THROTTLING_QUOTA_EXCEEDED;
            case TOPIC_NOT_ALLOWED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case INVALID_TOPIC -> Errors.INVALID_TOPIC_EXCEPTION;
            case TOPIC_ALREADY_EXISTS -> Errors.TOPIC_ALREADY_EXISTS;
            case INVALID_PARTITIONS -> Errors.INVALID_PARTITIONS;
            case INVALID_REPLICATION_FACTOR -> Errors.INVALID_REPLICATION_FACTOR;
            case INVALID_REPLICA_ASSIGNMENT -> Errors.INVALID_REPLICA_ASSIGNMENT;
            case REASSIGNMENT_IN_PROGRESS -> Errors.REASSIGNMENT_IN_PROGRESS;
            case NO_REASSIGNMENT_IN_PROGRESS -> Errors.NO_REASSIGNMENT_IN_PROGRESS;
            case INELIGIBLE_REPLICA -> Errors.INELIGIBLE_REPLICA;
            case ELECTION_NOT_NEEDED -> Errors.ELECTION_NOT_NEEDED;
            case PREFERRED_LEADER_NOT_AVAILABLE -> Errors.PREFERRED_LEADER_NOT_AVAILABLE;
            case ELIGIBLE_LEADERS_NOT_AVAILABLE -> Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE;
            case BROKER_ID_NOT_REGISTERED -> Errors.BROKER_ID_NOT_REGISTERED;
            case INCONSISTENT_CLUSTER_ID -> Errors.INCONSISTENT_CLUSTER_ID;
            case INVALID_CONFIG -> Errors.INVALID_CONFIG;
            case POLICY_VIOLATION -> Errors.POLICY_VIOLATION;
            case INVALID_REQUEST,
                    ILLEGAL_STATE,
                    CONSUMER_EXISTS,
                    TOO_MANY_CONSUMERS,
                    INVALID_CONSUMER_CONFIG,
                    ALREADY_SUBSCRIBED,
                    NOT_SUBSCRIBED,
                    NO_OFFSET_FOR_PARTITION,
                    OUT_OF_MEMORY -> Errors.INVALID_REQUEST;
            case TOPIC_DELETION_DISABLED -> Errors.TOPIC_DELETION_DISABLED;
            case COORDINATOR_NOT_AVAILABLE -> Errors.COORDINATOR_NOT_AVAILABLE;
            case NOT_COORDINATOR -> Errors.NOT_COORDINATOR;
            case COORDINATOR_LOAD_IN_PROGRESS -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case TOKENS_DISABLED -> Errors.DELEGATION_TOKEN_AUTH_DISABLED;
            case TOKEN_NOT_FOUND -> Errors.DELEGATION_TOKEN_NOT_FOUND;
            case TOKEN_EXPIRED -> Errors.DELEGATION_TOKEN_EXPIRED;
            case TOKEN_OWNER_MISMATCH -> Errors.DELEGATION_TOKEN_OWNER_MISMATCH;
            case INVALID_GROUP_ID -> Errors.INVALID_GROUP_ID;
            case GROUP_ID_NOT_FOUND -> Errors.GROUP_ID_NOT_FOUND;
            case NON_EMPTY_GROUP -> Errors.NON_EMPTY_GROUP;
            case GROUP_SUBSCRIBED_TO_TOPIC -> Errors.GROUP_SUBSCRIBED_TO_TOPIC;
            case GROUP_MAX_SIZE_REACHED -> Errors.GROUP_MAX_SIZE_REACHED;
            case UNKNOWN_MEMBER_ID -> Errors.UNKNOWN_MEMBER_ID;
            case FENCED_INSTANCE_ID -> Errors.FENCED_INSTANCE_ID;
            case UNRELEASED_INSTANCE_ID -> Errors.UNRELEASED_INSTANCE_ID;
            case ILLEGAL_GENERATION -> Errors.ILLEGAL_GENERATION;
            case FENCED_MEMBER_EPOCH -> Errors.FENCED_MEMBER_EPOCH;
            case STALE_MEMBER_EPOCH -> Errors.STALE_MEMBER_EPOCH;
            case REBALANCE_IN_PROGRESS -> Errors.REBALANCE_IN_PROGRESS;
            case INCONSISTENT_GROUP_PROTOCOL -> Errors.INCONSISTENT_GROUP_PROTOCOL;
            case INVALID_SESSION_TIMEOUT -> Errors.INVALID_SESSION_TIMEOUT;
            case UNSUPPORTED_ASSIGNOR -> Errors.UNSUPPORTED_ASSIGNOR;
            case INVALID_REGULAR_EXPRESSION -> Errors.INVALID_REGULAR_EXPRESSION;
            case OFFSET_METADATA_TOO_LARGE -> Errors.OFFSET_METADATA_TOO_LARGE;
            case UNSTABLE_OFFSET_COMMIT -> Errors.UNSTABLE_OFFSET_COMMIT;
            case INVALID_RECORD_STATE -> Errors.INVALID_RECORD_STATE;
            case SHARE_SESSION_NOT_FOUND -> Errors.SHARE_SESSION_NOT_FOUND;
            case INVALID_SHARE_SESSION_EPOCH -> Errors.INVALID_SHARE_SESSION_EPOCH;
            case SHARE_SESSION_LIMIT_REACHED -> Errors.SHARE_SESSION_LIMIT_REACHED;
            case FENCED_STATE_EPOCH -> Errors.FENCED_STATE_EPOCH;
            case STREAMS_INVALID_TOPOLOGY -> Errors.STREAMS_INVALID_TOPOLOGY;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            case NOT_READY, SHUTTING_DOWN -> Errors.NOT_LEADER_OR_FOLLOWER;
            // What Kafka returns when remote storage fails; its clients log it and retry.
            case UNKNOWN_SERVER_ERROR, RECORDS_UNREADABLE -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}

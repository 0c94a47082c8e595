package io.millrace.http;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.service.hosted.ConsumerException;
import io.vertx.core.Future;
import java.util.Optional;

/** Maps service errors to HTTP problems. This is the only place that does so. */
public final class Problems {
    private Problems() {}

    public static Problem of(OperationError operationError) {
        return new Problem(code(operationError.reason()), operationError.message());
    }

    /** Throws the error, if present. The resource's caller turns it into a response. */
    public static void throwIfPresent(Optional<OperationError> refusal) {
        if (refusal.isPresent()) {
            throw new RequestRejectedException(of(refusal.get()));
        }
    }

    /** Returns an outcome's value or throws its error, which the resource's caller turns into a response. */
    public static <T> T valueOf(Outcome<T> outcome) {
        return outcome.orElseThrow(error -> new RequestRejectedException(of(error)));
    }

    /** Turns the failure of a hosted consumer into a rejection, for {@link Future#recover}. */
    public static <T> Future<T> ofConsumer(Throwable failure) {
        return Future.failedFuture(
                failure instanceof ConsumerException failed
                        ? new RequestRejectedException(of(failed.error()))
                        : failure);
    }

    private static ProblemCode code(OperationError.Reason reason) {
        return switch (reason) {
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID -> ProblemCode.TOPIC_NOT_FOUND;
            case UNKNOWN_PARTITION -> ProblemCode.PARTITION_NOT_FOUND;
            case GROUP_ID_NOT_FOUND -> ProblemCode.GROUP_NOT_FOUND;
            case TRANSACTIONAL_ID_NOT_FOUND -> ProblemCode.TRANSACTION_NOT_FOUND;
            case UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, FENCED_MEMBER_EPOCH -> ProblemCode.CONSUMER_NOT_FOUND;
            case BROKER_ID_NOT_REGISTERED -> ProblemCode.BROKER_NOT_FOUND;
            case OFFSET_OUT_OF_RANGE -> ProblemCode.OFFSET_OUT_OF_RANGE;
            case TOPIC_ALREADY_EXISTS -> ProblemCode.TOPIC_EXISTS;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, OFFSET_METADATA_TOO_LARGE -> ProblemCode.RECORD_TOO_LARGE;
            case TOPIC_NOT_ALLOWED -> ProblemCode.NOT_ALLOWED;
            case POLICY_VIOLATION -> ProblemCode.POLICY_VIOLATION;
            case TOPIC_DELETION_DISABLED -> ProblemCode.READ_ONLY;
            case THROTTLED, GROUP_MAX_SIZE_REACHED -> ProblemCode.THROTTLED;
            case TIMED_OUT -> ProblemCode.TIMED_OUT;
            case NOT_READY, SHUTTING_DOWN -> ProblemCode.NOT_READY;
            case NOT_LEADER,
                    SEPARATED,
                    LEADER_NOT_AVAILABLE,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    OFFSET_NOT_AVAILABLE -> ProblemCode.NO_LEADER;
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS -> ProblemCode.NO_COORDINATOR;
            case NODE_NOT_AVAILABLE -> ProblemCode.NODE_NOT_AVAILABLE;
            case NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    UNSTABLE_OFFSET_COMMIT,
                    CONCURRENT_TRANSACTIONS -> ProblemCode.RETRIABLE;
            case ILLEGAL_STATE,
                    NON_EMPTY_GROUP,
                    GROUP_SUBSCRIBED_TO_TOPIC,
                    REASSIGNMENT_IN_PROGRESS,
                    NO_REASSIGNMENT_IN_PROGRESS,
                    ELECTION_NOT_NEEDED,
                    PREFERRED_LEADER_NOT_AVAILABLE,
                    ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    INELIGIBLE_REPLICA,
                    ILLEGAL_GENERATION,
                    STALE_MEMBER_EPOCH,
                    REBALANCE_IN_PROGRESS,
                    INCONSISTENT_GROUP_PROTOCOL,
                    UNRELEASED_INSTANCE_ID -> ProblemCode.ILLEGAL_STATE;
            case STORAGE_ERROR, LOG_DIR_NOT_FOUND, CORRUPT_MESSAGE, NO_OFFSET_FOR_PARTITION -> ProblemCode.BROKER_ERROR;
            case CONSUMER_EXISTS -> ProblemCode.CONSUMER_EXISTS;
            case TOO_MANY_CONSUMERS -> ProblemCode.TOO_MANY_CONSUMERS;
            case INVALID_CONSUMER_CONFIG -> ProblemCode.BAD_CONSUMER_CONFIG;
            case ALREADY_SUBSCRIBED -> ProblemCode.ALREADY_SUBSCRIBED;
            case NOT_SUBSCRIBED -> ProblemCode.NOT_SUBSCRIBED;
            case OUT_OF_MEMORY -> ProblemCode.OUT_OF_MEMORY;
            case DISK_FULL -> ProblemCode.DISK_FULL;
            case UNKNOWN_SERVER_ERROR, RECORDS_UNREADABLE -> ProblemCode.INTERNAL;
            default -> ProblemCode.UNPROCESSABLE;
        };
    }
}

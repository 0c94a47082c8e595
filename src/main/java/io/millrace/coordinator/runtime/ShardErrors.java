package io.millrace.coordinator.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;

/**
 * The errors of a shard that cannot serve. They use Kafka's error codes, so that clients know whether to look for a new
 * coordinator.
 */
final class ShardErrors {
    private ShardErrors() {}

    static OperationError loading(TopicPartition shard) {
        return new OperationError(
                Reason.COORDINATOR_LOAD_IN_PROGRESS, "The coordinator is loading " + shard + ". Retry shortly.");
    }

    static OperationError notCoordinator(TopicPartition shard) {
        return new OperationError(
                Reason.NOT_COORDINATOR, "This broker is not the leader of " + shard + ". Rediscover the coordinator.");
    }

    static OperationError busy(TopicPartition shard, int waiting) {
        return new OperationError(
                Reason.COORDINATOR_LOAD_IN_PROGRESS,
                "The coordinator for " + shard + " has " + waiting + " queued requests. Retry later.");
    }

    static OperationError broken(TopicPartition shard) {
        return new OperationError(
                Reason.UNKNOWN_SERVER_ERROR,
                "The coordinator for " + shard
                        + " failed to process the request. Report the stack trace from the broker log.");
    }

    static OperationError unconfirmed(TopicPartition shard, OperationError unconfirmed) {
        return new OperationError(
                Reason.NOT_COORDINATOR,
                "This broker may no longer be the leader of " + shard + ". Rediscover the coordinator. Cause: "
                        + unconfirmed.message());
    }

    static OperationError outcomeUnknown(OperationError cause) {
        return new OperationError(
                Reason.TIMED_OUT,
                "The change was not confirmed. Check whether it was applied before you retry. Cause: "
                        + cause.message());
    }

    /** Returns the error for a decision whose events could not be committed. */
    static OperationError notCommitted(TopicPartition shard, OperationError append) {
        Reason reason = switch (append.reason()) {
            case NOT_LEADER, SEPARATED, STORAGE_ERROR, SHUTTING_DOWN -> Reason.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Reason.UNKNOWN_SERVER_ERROR;
            case POLICY_VIOLATION -> Reason.POLICY_VIOLATION; // A mirror topic: a retry would get the same error.
            default -> Reason.COORDINATOR_NOT_AVAILABLE;
        };
        return new OperationError(
                reason, "Failed to commit the coordinator state to " + shard + ": " + append.message());
    }
}

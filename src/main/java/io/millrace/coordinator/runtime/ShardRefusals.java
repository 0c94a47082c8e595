package io.millrace.coordinator.runtime;

import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.common.TopicPartition;

/**
 * The errors of a shard that cannot serve. They use Kafka's error codes, so that clients know whether to look for a new
 * coordinator.
 */
final class ShardRefusals {
    private ShardRefusals() {}

    static Refusal loading(TopicPartition shard) {
        return new Refusal(
                Reason.COORDINATOR_LOAD_IN_PROGRESS, "The coordinator is loading " + shard + ". Retry shortly.");
    }

    static Refusal elsewhere(TopicPartition shard) {
        return new Refusal(
                Reason.NOT_COORDINATOR, "This broker is not the leader of " + shard + ". Rediscover the coordinator.");
    }

    static Refusal busy(TopicPartition shard, int waiting) {
        return new Refusal(
                Reason.COORDINATOR_LOAD_IN_PROGRESS,
                "The coordinator for " + shard + " has " + waiting + " queued requests. Retry later.");
    }

    static Refusal broken(TopicPartition shard) {
        return new Refusal(
                Reason.UNKNOWN_SERVER_ERROR,
                "The coordinator for " + shard
                        + " failed to process the request. Report the stack trace from the broker log.");
    }

    static Refusal unconfirmed(TopicPartition shard, Refusal doubt) {
        return new Refusal(
                Reason.NOT_COORDINATOR,
                "This broker may no longer be the leader of " + shard + ". Rediscover the coordinator. Cause: "
                        + doubt.message());
    }

    /** Returns the error for a decision whose events could not be committed. */
    static Refusal notCommitted(TopicPartition shard, Refusal append) {
        Reason reason = switch (append.reason()) {
            case NOT_LEADER, SEPARATED, STORAGE_ERROR, SHUTTING_DOWN -> Reason.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> Reason.UNKNOWN_SERVER_ERROR;
            case POLICY_VIOLATION -> Reason.POLICY_VIOLATION; // A mirror topic: a retry would get the same error.
            default -> Reason.COORDINATOR_NOT_AVAILABLE;
        };
        return new Refusal(reason, "Failed to commit the coordinator state to " + shard + ": " + append.message());
    }
}

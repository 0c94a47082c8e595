package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicId;

/** A partition identified by topic ID, as in share consumer requests. Immutable. */
public record SharePartitionId(TopicId topicId, int partition) {
    /** Returns the error for an unknown topic ID. */
    OperationError unknown() {
        return new OperationError(Reason.UNKNOWN_TOPIC_ID, "Topic ID " + topicId + " does not exist.");
    }
}

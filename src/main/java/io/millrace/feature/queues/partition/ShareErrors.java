package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;

/** Errors that several parts of share fetch handling return. */
final class ShareErrors {
    private ShareErrors() {}

    static OperationError unknownTopic(PartitionId partition) {
        return new OperationError(Reason.UNKNOWN_TOPIC_ID, "Topic ID " + partition.topicId() + " does not exist.");
    }
}

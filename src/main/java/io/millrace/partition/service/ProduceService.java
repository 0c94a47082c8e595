package io.millrace.partition.service;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Appends batches to the partitions that this broker leads. */
public interface ProduceService {
    /**
     * Appends each command to its partition. Partitions fail independently.
     *
     * @param transaction the transaction of the transactional batches, which are rejected without it
     * @param acks -1 (all), 0 or 1; anything else is rejected with INVALID_REQUIRED_ACKS
     * @param timeoutMs how long acks=all may wait for the ISR
     * @return one outcome for each command, in the same order. With acks=0 it completes when the buffers are no longer
     *     needed
     */
    Future<List<Outcome<AppendReply>>> append(
            List<AppendCommand> commands, Optional<TransactionScope> transaction, short acks, int timeoutMs);

    /** Returns the log start offset of a partition, or -1 if it is not on this broker. */
    default long logStartOffset(TopicId topicId, String topic, int partition) {
        return -1;
    }

    /** Returns the throttle time in milliseconds for these appends due to low disk space; normally 0. */
    default long throttleTimeMs(List<AppendCommand> commands) {
        return 0;
    }
}

package io.millrace.partition.role;

import io.millrace.common.OperationError;
import io.millrace.log.PartitionLog;
import java.util.Optional;

/**
 * A log outside this cluster that supplies a partition's records in place of producers, and whose offsets and leader
 * epochs the partition keeps. The local leader follows the source as a follower does its leader, but commits records
 * only once its own ISR has them. Called on the partition's context.
 */
public interface AppendSource {
    /**
     * Called before the records from {@code offset} on are truncated because the source does not have them. Unlike a
     * follower's divergent records, they may have been committed.
     *
     * @return an error to leave the log unchanged and fail the append
     */
    Optional<OperationError> beforeTruncation(PartitionLog log, long offset);
}

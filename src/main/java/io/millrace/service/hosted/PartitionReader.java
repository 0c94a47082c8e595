package io.millrace.service.hosted;

import io.vertx.core.Future;
import java.util.Set;

/** Reads a consumer's partitions from its positions, and advances them past the returned records. Owned by the hub's context. */
public interface PartitionReader {
    /** Reads some of the partitions once, waiting at most the deadline's fetch wait. */
    Future<PolledRecords> read(Set<TopicIdPartition> readable, int maxBytes, Deadline deadline);

    /** Returns whether the last read failed for any partition. */
    boolean lastReadFailed();

    /** Returns an action that rewinds the positions to before the last read, except those that have changed since. */
    Runnable undo();
}

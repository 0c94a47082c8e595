package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations that sessionless consumers can perform on a partition leader. Implementations must be thread-safe. */
public interface SessionlessShareService {
    /**
     * Applies the consumer's acknowledgements and acquires new records. The caller must close the records in the reply.
     */
    Future<ShareReply> fetchSessionless(SessionlessShareRequest fetchSessionless, ShareFetchParams wishes);

    /**
     * Redrives archived or acknowledged records in place, so that only this group receives them again.
     *
     * @param times the number of redrives, including this one
     * @return the log start offset; earlier records are deleted and cannot be redriven in place
     */
    Future<Outcome<Long>> redrive(String groupId, PartitionId place, List<Long> offsets, int times);

    /**
     * Releases the acquired records of a partition that this broker leads, from all members, and returns their number. Delivery
     * counts are kept.
     *
     * @param endsDelays whether the delayed records become due too
     */
    Future<Outcome<Long>> releaseAll(String groupId, PartitionId place, boolean endsDelays, boolean validateOnly);

    /** Returns the status of the group's active partitions on this broker. */
    Future<List<SharePartitionStatus>> report(String groupId);

    /** Releases the records that a departed consumer holds on this broker. */
    void leave(String groupId, String memberId);

    /**
     * Archives records for an operator. Those that are no longer pending stay as they are.
     *
     * @param validateOnly changes nothing, and returns an error unless all records are pending
     */
    Future<Optional<OperationError>> skip(
            String groupId, PartitionId partition, Set<Long> offsets, boolean validateOnly);
}

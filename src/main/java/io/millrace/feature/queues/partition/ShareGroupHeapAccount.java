package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;
import io.millrace.coordinator.CoordinatorHeap.Growth;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.HeapSizes;
import io.millrace.feature.queues.request.ShareRequest;
import java.util.Collection;
import java.util.Optional;

/**
 * Accounts for the heap that one share group holds on this broker as a partition leader, and limits it. Owned by the
 * group's host.
 */
final class ShareGroupHeapAccount {

    private static final int HOST_BYTES = 900;
    private static final int SESSION_BYTES = 400;
    private static final int PARTITION_IN_SESSION_BYTES = 110;
    private static final int PARTITION_BYTES = 900;
    private static final int RUN_BYTES = 200;
    private static final int CACHE_PERCENT = 25;
    private static final int LOOK_AHEAD_PERCENT = 40;

    /** A partition with no more runs than this always gets new records, so that consumers that acknowledge are never stopped. */
    private static final int ALWAYS_ALLOWED_RUNS = 8;

    private final String groupId;
    private final HeapShare heap;

    ShareGroupHeapAccount(String groupId, ShareServices services) {
        this.groupId = groupId;
        this.heap = services.heap().open();
    }

    void measure(Collection<ShareSession> sessions, SharePartitions partitions, GroupDeadLetterState letters) {
        long bytes =
                HOST_BYTES + HeapSizes.of(groupId) + letters.heapBytes() + (long) partitions.count() * PARTITION_BYTES;
        for (ShareSession session : sessions) {
            bytes += SESSION_BYTES + (long) session.size() * PARTITION_IN_SESSION_BYTES;
        }
        for (HostedSharePartition share : partitions.served()) {
            bytes += (long) share.runCount() * RUN_BYTES + share.fetcher().indexBytes();
        }
        heap.resize(bytes);
    }

    void release() {
        heap.release();
    }

    /** Rejects a request that opens a session, or adds partitions to one, if that needs more heap than is left. */
    Optional<OperationError> admit(ShareRequest request, Optional<ShareSession> session, SharePartitions partitions) {
        long bytes = session.isPresent() ? 0 : SESSION_BYTES + HeapSizes.of(request.client());
        for (PartitionId place : request.added()) {
            bytes += session.isPresent() && session.get().contains(place) ? 0 : PARTITION_IN_SESSION_BYTES;
            bytes += partitions.contains(place) ? 0 : PARTITION_BYTES;
        }
        return heap.admits(Growth.ADDITION, bytes)
                ? Optional.empty()
                : Optional.of(heap.reject(
                        Reason.SHARE_SESSION_LIMIT_REACHED, "open or extend a share session of group " + groupId));
    }

    /** Whether look-aheads may have their full size. They stop growing well before new groups would be rejected. */
    boolean admitsLookAhead() {
        return heap.usedBytes() < heap.limitBytes() / 100 * LOOK_AHEAD_PERCENT;
    }

    /** Whether records may stay in memory between fetches. */
    boolean admitsCaching() {
        return heap.usedBytes() < heap.limitBytes() / 100 * CACHE_PERCENT;
    }

    /** Whether a partition with this many runs may deliver new records. Otherwise its consumers wait until they have acknowledged some. */
    boolean admitsRecords(int runs) {
        if (runs <= ALWAYS_ALLOWED_RUNS || heap.admits(Growth.RESIZE, RUN_BYTES)) {
            return true;
        }
        heap.reject(
                Reason.THROTTLED,
                "deliver new records to share group " + groupId + " until it acknowledges earlier ones");
        return false;
    }
}

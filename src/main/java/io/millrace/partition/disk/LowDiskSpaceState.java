package io.millrace.partition.disk;

import io.millrace.common.PartitionId;
import io.millrace.partition.HostedPartition;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The disks that are low on space, as of the last check by {@link DiskSpaceMonitor}. Thread-safe because the view is replaced
 * atomically. While no disk is low, a query costs one comparison.
 */
public final class LowDiskSpaceState {
    private volatile View view = View.EMPTY;
    private final LongAdder rejected = new LongAdder();

    /**
     * The disks that are low on space. Immutable.
     *
     * @param local local disks, by log directory
     * @param atFollowers the partitions led by this broker that have an in-sync follower low on space
     */
    private record View(Map<Path, DiskHeadroom> local, Map<PartitionId, DiskHeadroom> atFollowers) {
        private static final View EMPTY = new View(Map.of(), Map.of());
    }

    void publish(Map<Path, DiskHeadroom> here, Map<PartitionId, DiskHeadroom> atFollowers) {
        view = here.isEmpty() && atFollowers.isEmpty()
                ? View.EMPTY
                : new View(Map.copyOf(here), Map.copyOf(atFollowers));
    }

    /** Returns whether any disk is low on space. If not, callers can skip the per-partition checks. */
    @SuppressWarnings(
            "ReferenceEquality") // The view without low disks is a singleton, and this runs for every produce request.
    public boolean isAnyLow() {
        return view != View.EMPTY;
    }

    /** Returns the lowest free space for a partition, locally or on an in-sync follower; empty if none is low. */
    public Optional<DiskHeadroom> of(HostedPartition partition) {
        View now = view;
        DiskHeadroom here = now.local().get(partition.log().directory().getParent());
        DiskHeadroom away = now.atFollowers()
                .get(new PartitionId(
                        partition.topicId(), partition.topicPartition().partition()));
        if (here == null || away == null) {
            return Optional.ofNullable(here == null ? away : here);
        }
        return Optional.of(away.throttleTimeMs() > here.throttleTimeMs() ? away : here);
    }

    /** Returns the free space of a local log directory; empty if it is not low. */
    public Optional<DiskHeadroom> of(Path logDirectory) {
        return Optional.ofNullable(view.local().get(logDirectory));
    }

    /** Counts an append that was rejected to preserve free disk space. */
    public void recordRejected() {
        rejected.increment();
    }

    long rejectedAppends() {
        return rejected.sum();
    }
}

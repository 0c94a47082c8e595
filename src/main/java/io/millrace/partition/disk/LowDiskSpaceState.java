package io.millrace.partition.disk;

import io.millrace.common.PartitionId;
import io.millrace.common.file.FileReplacement;
import io.millrace.partition.HostedPartition;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The disks that are low on space, as of the last check by {@link DiskSpaceMonitor} and the appends since. Thread-safe because the view is replaced
 * atomically. While every disk has ample space, a query costs one comparison.
 */
public final class LowDiskSpaceState {
    private volatile View view = View.EMPTY;
    private final LongAdder rejected = new LongAdder();

    /**
     * The disks that are low on space. Immutable.
     *
     * @param local the local disks that may be low before the next check, by log directory
     * @param atFollowers the partitions led by this broker that have an in-sync follower low on space
     */
    private record View(Map<Path, Allowance> local, Map<PartitionId, DiskHeadroom> atFollowers) {
        private static final View EMPTY = new View(Map.of(), Map.of());
    }

    /** The free space of a disk, less the appends since it was measured. Its directories share the counter. */
    record Allowance(String location, AtomicLong usableBytes, long minFreeBytes) {
        Optional<DiskHeadroom> ifLow() {
            long usable = Math.max(0, usableBytes.get());
            return DiskHeadroom.isLow(usable, minFreeBytes)
                    ? Optional.of(new DiskHeadroom(location, usable, minFreeBytes))
                    : Optional.empty();
        }
    }

    void publish(Map<Path, Allowance> here, Map<PartitionId, DiskHeadroom> atFollowers) {
        view = here.isEmpty() && atFollowers.isEmpty()
                ? View.EMPTY
                : new View(Map.copyOf(here), Map.copyOf(atFollowers));
    }

    /** Returns whether any disk may be low on space. If not, callers can skip the per-partition checks. */
    @SuppressWarnings(
            "ReferenceEquality") // The view without low disks is a singleton, and this runs for every produce request.
    public boolean mayBeLow() {
        return view != View.EMPTY;
    }

    /** Returns the lowest free space for a partition, locally or on an in-sync follower; empty if none is low. */
    public Optional<DiskHeadroom> of(HostedPartition partition) {
        View now = view;
        DiskHeadroom here =
                of(FileReplacement.directoryOf(partition.log().directory())).orElse(null);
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
        return Optional.ofNullable(view.local().get(logDirectory)).flatMap(Allowance::ifLow);
    }

    /** Returns whether a producer may append, and if so deducts the bytes, so that a burst between two checks cannot fill the disk. */
    public boolean admit(HostedPartition partition, int sizeBytes) {
        if (of(partition).filter(DiskHeadroom::rejectsWrites).isPresent()) {
            rejected.increment();
            return false;
        }
        Allowance allowance =
                view.local().get(FileReplacement.directoryOf(partition.log().directory()));
        if (allowance != null) {
            allowance.usableBytes().addAndGet(-sizeBytes);
        }
        return true;
    }

    long rejectedAppends() {
        return rejected.sum();
    }
}

package io.millrace.partition.disk;

import io.millrace.common.file.FreeSpace;
import io.millrace.log.RetentionHold.OffsetRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Decides what yields when a disk runs low on space, and how much of it. Pure. Each limit is a number of free bytes, and none is above the
 * one before it:
 *
 * <ol>
 *   <li>Below {@code lowBytes}, what costs no records: the write-ahead log, the delays of retention and deletion, and the pauses of compaction.
 *   <li>Below {@code purgeBytes}, deleted topics, oldest first.
 *   <li>Below {@code holdBytes}, the expired segments that holds keep. Producers are throttled from here on, if there is a minimum.
 *   <li>Below {@code minFreeBytes}, producers are rejected.
 * </ol>
 *
 * <p>The last resort is {@code DiskSpaceReserve}, for a write that has failed although it would free space.
 */
record DiskSpacePolicy(long lowBytes, long purgeBytes, long holdBytes, long minFreeBytes) {
    private static final long MAX_DEFAULT_MIN_FREE_BYTES = 1L << 30;
    private static final long MAX_HOLD_BYTES = 2L << 30;
    private static final long MAX_MARGIN_BYTES = 4L << 30;

    /** Deleted topics leave space for this many seconds of writes, because a purge takes time. */
    private static final long LEAD_SECONDS = 10;

    /** A deleted topic, and all that it occupies on the disk. */
    record Deleted<T>(T topic, long occupiedBytes) {}

    /**
     * What to free. Immutable.
     *
     * @param giveUpBefore for each partition, the offset before which its holds keep nothing
     */
    record Plan<T, P>(List<T> purge, Map<P, Long> giveUpBefore, long freedBytes) {
        boolean isEmpty() {
            return purge.isEmpty() && giveUpBefore.isEmpty();
        }
    }

    private record Held<P>(P partition, List<OffsetRange> segments, long occupiedBytes) {}

    /**
     * Returns the limits of a disk.
     *
     * @param configuredMinFreeBytes {@code disk.min.free.bytes}, if it is set
     * @param writtenBytesPerSecond the growth of this broker's data, or 0 if there is no deleted topic to purge ahead of it
     */
    static DiskSpacePolicy of(DiskUsage disk, OptionalLong configuredMinFreeBytes, long writtenBytesPerSecond) {
        long minFreeBytes =
                configuredMinFreeBytes.orElse(Math.min(disk.capacityBytes() / 50, MAX_DEFAULT_MIN_FREE_BYTES));
        long holdBytes = minFreeBytes > 0
                ? DiskHeadroom.THROTTLE_FACTOR * Math.min(minFreeBytes, disk.totalBytes())
                : Math.min(disk.totalBytes() / 20, MAX_HOLD_BYTES);
        long purgeBytes = holdBytes
                + Math.min(disk.capacityBytes() / 10, MAX_MARGIN_BYTES)
                + LEAD_SECONDS * writtenBytesPerSecond;
        // The write-ahead log is sized by the whole disk, whoever fills it.
        long lowBytes = Math.max(purgeBytes, Math.min(disk.totalBytes() / 10, MAX_MARGIN_BYTES));
        return new DiskSpacePolicy(lowBytes, purgeBytes, holdBytes, minFreeBytes);
    }

    /**
     * Plans to free what is missing, and no further topic or segment. The partition that holds most gives up its oldest segment first.
     *
     * @param availableBytes the free space, plus all that is already being freed
     * @param deleted the deleted topics, oldest first
     * @param held the segments that holds may give up, oldest first
     */
    <T, P> Plan<T, P> plan(long availableBytes, List<Deleted<T>> deleted, Map<P, List<OffsetRange>> held) {
        long freedBytes = 0;
        List<T> purge = new ArrayList<>();
        for (Deleted<T> next : deleted) {
            if (availableBytes + freedBytes < purgeBytes) {
                purge.add(next.topic());
                freedBytes += next.occupiedBytes();
            }
        }
        PriorityQueue<Held<P>> largest = new PriorityQueue<>(
                Comparator.<Held<P>>comparingLong(Held::occupiedBytes).reversed());
        held.forEach((partition, segments) -> largest.add(new Held<>(
                partition,
                segments,
                segments.stream().mapToLong(DiskSpacePolicy::occupiedBy).sum())));
        Map<P, Long> giveUpBefore = new LinkedHashMap<>();
        while (availableBytes + freedBytes < holdBytes && !largest.isEmpty()) {
            Held<P> next = largest.remove();
            List<OffsetRange> segments = next.segments();
            if (!segments.isEmpty()) {
                long oldestBytes = occupiedBy(segments.get(0));
                giveUpBefore.put(next.partition(), segments.get(0).endOffset());
                freedBytes += oldestBytes;
                largest.add(new Held<>(
                        next.partition(), segments.subList(1, segments.size()), next.occupiedBytes() - oldestBytes));
            }
        }
        return new Plan<>(purge, giveUpBefore, freedBytes);
    }

    /** Each of the two indexes takes at least one block. */
    private static long occupiedBy(OffsetRange segment) {
        return FreeSpace.inBlocks(segment.sizeBytes()) + 2 * FreeSpace.BLOCK_BYTES;
    }
}

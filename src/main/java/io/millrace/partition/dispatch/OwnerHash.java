package io.millrace.partition.dispatch;

import io.millrace.common.TopicId;

/**
 * Assigns partitions evenly to owners with jump consistent hashing (Lamping and Veach), so that adding an owner moves
 * only that owner's share. Pure.
 */
public final class OwnerHash {
    private OwnerHash() {}

    /** Slot of a partition among {@code slotCount} owners. */
    public static int slot(TopicId topicId, int partition, int slotCount) {
        long key = mix(mix(topicId.mostSignificantBits() ^ topicId.leastSignificantBits()) + partition);
        long slot = -1;
        long next = 0;
        while (next < slotCount) {
            slot = next;
            key = key * 2862933555777941757L + 1;
            next = (long) ((slot + 1) * ((double) (1L << 31) / ((key >>> 33) + 1)));
        }
        return (int) slot;
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        return mixed ^ (mixed >>> 33);
    }
}

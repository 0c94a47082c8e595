package io.millrace.feature.iceberg.table.rows;

import java.util.function.IntConsumer;

/**
 * An open-addressing map from 128-bit key hashes to two longs. It uses 32 bytes per key and no per-key objects.
 * Colliding keys would delete each other's rows, but the probability is negligible. Not thread-safe.
 */
public final class KeyTable {
    private static final int LONGS = 4;
    private static final int INITIAL_CAPACITY = 1 << 8;

    private long[] slots = new long[LONGS * INITIAL_CAPACITY];
    private int count;

    public int count() {
        return count;
    }

    /** Returns the key's slot, or -1 if it is absent. The slot is valid until the next key is added. */
    public int find(long high, long low) {
        int slot = probe(slots, high, low);
        return isFree(slots, slot) ? -1 : slot;
    }

    /** Returns the key's slot. An absent key is added with both values set to {@code number}. */
    int findOrAdd(long high, long low, long number) {
        int slot = probe(slots, high, low);
        if (!isFree(slots, slot)) {
            return slot;
        }
        if (LONGS * (count + 1L) * 4 > slots.length * 3L) {
            grow();
            slot = probe(slots, high, low);
        }
        count++;
        slots[slot] = high;
        slots[slot + 1] = low;
        slots[slot + 2] = number;
        slots[slot + 3] = number;
        return slot;
    }

    /** Hashes are never 0, so 0 marks a free slot. */
    private static boolean isFree(long[] slots, int slot) {
        return slots[slot] == 0 && slots[slot + 1] == 0;
    }

    private static int probe(long[] slots, long high, long low) {
        int mask = slots.length / LONGS - 1;
        int place = (int) low & mask;
        while (true) {
            int slot = place * LONGS;
            if ((slots[slot] == high && slots[slot + 1] == low) || isFree(slots, slot)) {
                return slot;
            }
            place = (place + 1) & mask;
        }
    }

    private void grow() {
        long[] larger = new long[Math.multiplyExact(slots.length, 2)];
        for (int slot = 0; slot < slots.length; slot += LONGS) {
            if (!isFree(slots, slot)) {
                System.arraycopy(slots, slot, larger, probe(larger, slots[slot], slots[slot + 1]), LONGS);
            }
        }
        slots = larger;
    }

    public void forEach(IntConsumer slot) {
        for (int each = 0; each < slots.length; each += LONGS) {
            if (!isFree(slots, each)) {
                slot.accept(each);
            }
        }
    }

    public long high(int slot) {
        return slots[slot];
    }

    public long low(int slot) {
        return slots[slot + 1];
    }

    /** Returns the key's last row among the current records, or one of the sentinel values of {@link LatestRows}. */
    public long currentRow(int slot) {
        return slots[slot + 2];
    }

    void setCurrentRow(int slot, long number) {
        slots[slot + 2] = number;
    }

    /** Returns the key's state according to the other files. */
    public long otherFilesState(int slot) {
        return slots[slot + 3];
    }

    public void setOtherFilesState(int slot, long number) {
        slots[slot + 3] = number;
    }
}

package io.millrace.feature.iceberg.parquet;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The dictionary encoding of a column chunk: its distinct values and the index of each value. Worthwhile only if values
 * repeat.
 */
final class Dictionary {
    private static final int SAMPLE_SIZE = 1_000;
    private static final int MAX_ENTRIES = 1 << 15;
    private static final int MAX_BYTES = 1 << 19;

    private final ByteBuilder entries = new ByteBuilder();
    private final int[] indexes;
    private int entryCount;

    /** A hash table of entry positions, in which -1 marks a free slot. Doubled when half full. */
    private int[] slots = new int[256];

    private int[] positions = new int[128];
    private int[] hashes = new int[128];

    private Dictionary(int valueCount) {
        this.indexes = new int[valueCount];
        Arrays.fill(slots, -1);
    }

    /**
     * Builds a dictionary from plain-encoded values. Returns null if there are too many distinct values.
     *
     * @param width the size of each value, or 0 if values are length-prefixed
     */
    static @Nullable Dictionary of(ByteBuilder values, int width, int valueCount) {
        Dictionary dictionary = new Dictionary(valueCount);
        int position = 0;
        for (int index = 0; index < valueCount; index++) {
            int length = width > 0 ? width : Integer.BYTES + values.intAt(position);
            dictionary.indexes[index] = dictionary.indexOf(values.array(), position, length);
            position += length;
            boolean isBig = dictionary.entryCount > MAX_ENTRIES || dictionary.entries.size() > MAX_BYTES;
            if (isBig || (index >= SAMPLE_SIZE && 2 * dictionary.entryCount > index)) {
                return null;
            }
        }
        return 2 * dictionary.entries.size() < values.size() ? dictionary : null;
    }

    private int indexOf(byte[] bytes, int position, int length) {
        int hash = hash(bytes, position, length);
        int mask = slots.length - 1;
        int place = hash & mask;
        for (; slots[place] >= 0; place = (place + 1) & mask) {
            int entry = slots[place];
            if (hashes[entry] == hash && isEntry(entry, bytes, position, length)) {
                return entry;
            }
        }
        add(place, hash, bytes, position, length);
        return entryCount - 1;
    }

    private boolean isEntry(int entry, byte[] bytes, int position, int length) {
        int start = positions[entry];
        int end = entry + 1 < entryCount ? positions[entry + 1] : entries.size();
        return Arrays.equals(entries.array(), start, end, bytes, position, position + length);
    }

    private static int hash(byte[] bytes, int position, int length) {
        long hash = length;
        int index = position;
        int end = position + length;
        for (; index + Long.BYTES <= end; index += Long.BYTES) {
            hash = (hash ^ ByteBuilder.longAt(bytes, index)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        for (; index < end; index++) {
            hash = (hash ^ bytes[index]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash ^ (hash >>> 32));
    }

    private void add(int place, int hash, byte[] bytes, int position, int length) {
        if (entryCount == positions.length) {
            positions = Arrays.copyOf(positions, 2 * entryCount);
            hashes = Arrays.copyOf(hashes, 2 * entryCount);
        }
        positions[entryCount] = entries.size();
        hashes[entryCount] = hash;
        slots[place] = entryCount++;
        entries.write(bytes, position, length);
        if (2 * entryCount > slots.length) {
            grow();
        }
    }

    private void grow() {
        slots = new int[2 * slots.length];
        Arrays.fill(slots, -1);
        int mask = slots.length - 1;
        for (int entry = 0; entry < entryCount; entry++) {
            int place = hashes[entry] & mask;
            while (slots[place] >= 0) {
                place = (place + 1) & mask;
            }
            slots[place] = entry;
        }
    }

    /** Returns the plain-encoded entries. */
    ByteBuilder entries() {
        return entries;
    }

    int entryCount() {
        return entryCount;
    }

    /** Appends the bit width, followed by the dictionary index of each value. */
    void writeIndexes(ByteBuilder page) {
        int width = HybridEncoder.widthOf(entryCount - 1);
        page.write(width);
        HybridEncoder encoder = new HybridEncoder(page, width);
        for (int index : indexes) {
            encoder.add(index, 1);
        }
        encoder.finish();
    }
}

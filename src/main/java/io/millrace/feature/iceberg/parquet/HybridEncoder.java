package io.millrace.feature.iceberg.parquet;

/**
 * Encodes small integers in Parquet's RLE and bit-packing hybrid. Long runs are run-length encoded, and other values
 * are bit-packed in groups of eight. Single-use.
 */
final class HybridEncoder {
    private static final int GROUP = 8;
    private static final int MAX_PACKED = 63 * GROUP;

    private final ByteBuilder out;
    private final int width;
    private final int[] packed = new int[MAX_PACKED];
    private int packedCount;
    private int value;
    private int runLength;

    HybridEncoder(ByteBuilder out, int width) {
        this.out = out;
        this.width = width;
    }

    /** Returns the bit width needed for values up to {@code highest}, at least 1. */
    static int widthOf(int highest) {
        return Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(highest));
    }

    void add(int next, int count) {
        if (next == value) {
            runLength += count;
        } else {
            endRun();
            value = next;
            runLength = count;
        }
    }

    void finish() {
        endRun();
        while (packedCount % GROUP != 0) {
            packed[packedCount++] = 0; // Readers know the value count and ignore the padding.
        }
        writePacked();
    }

    private void endRun() {
        while (runLength > 0 && packedCount % GROUP != 0) {
            pack();
        }
        if (runLength >= GROUP) {
            writePacked();
            out.writeVarint((long) runLength << 1);
            for (int shift = 0; shift < width; shift += Byte.SIZE) {
                out.write(value >>> shift);
            }
            runLength = 0;
        }
        while (runLength > 0) {
            pack();
        }
    }

    private void pack() {
        if (packedCount == MAX_PACKED) {
            writePacked();
        }
        packed[packedCount++] = value;
        runLength--;
    }

    private void writePacked() {
        if (packedCount == 0) {
            return;
        }
        out.write(((packedCount / GROUP) << 1) | 1);
        long bits = 0;
        int bitCount = 0;
        for (int index = 0; index < packedCount; index++) {
            bits |= (long) packed[index] << bitCount;
            for (bitCount += width; bitCount >= Byte.SIZE; bitCount -= Byte.SIZE, bits >>>= Byte.SIZE) {
                out.write((int) bits);
            }
        }
        packedCount = 0;
    }
}

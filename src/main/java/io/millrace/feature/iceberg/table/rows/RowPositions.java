package io.millrace.feature.iceberg.table.rows;

import java.util.Arrays;

/**
 * A list of row positions, each packed into a long: the file index in the high bits and the row in the low bits. Not
 * thread-safe.
 */
public final class RowPositions {
    private static final int ROW_BITS = 40;
    private static final long ROW_MASK = (1L << ROW_BITS) - 1;

    private long[] positions = new long[16];
    private int count;

    public static long of(int file, long row) {
        return ((long) file << ROW_BITS) | row;
    }

    public static int file(long place) {
        return (int) (place >>> ROW_BITS);
    }

    public static long row(long place) {
        return place & ROW_MASK;
    }

    public void add(long place) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, 2 * count);
        }
        positions[count++] = place;
    }

    public int count() {
        return count;
    }

    public long get(int index) {
        return positions[index];
    }
}

package io.millrace.table.rows;

import java.util.Arrays;

/** Rows of files, each as one number: the file above, and the place within it below. Confined to its user. */
public final class Places {
    private static final int ROW_BITS = 40;
    private static final long ROW_MASK = (1L << ROW_BITS) - 1;

    private long[] places = new long[16];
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
        if (count == places.length) {
            places = Arrays.copyOf(places, 2 * count);
        }
        places[count++] = place;
    }

    public int count() {
        return count;
    }

    public long get(int index) {
        return places[index];
    }
}

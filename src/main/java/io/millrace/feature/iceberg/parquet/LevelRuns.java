package io.millrace.feature.iceberg.parquet;

import java.util.Arrays;

/**
 * The run-length encoded definition or repetition levels of a column, so that long runs of nulls take almost no memory.
 * Confined to its column.
 */
final class LevelRuns {
    /** The exclusive upper limit of a level. */
    static final int LIMIT = 64;

    private static final int ONE = LIMIT;
    private static final int MAX_RUN_LENGTH = Integer.MAX_VALUE / LIMIT - 1;
    private static final int[] NONE = {};

    /** Each entry packs the run length in the high bits and the level in the low bits. */
    private int[] runs = NONE;

    private int count;
    private int markedCount;
    private int markedLast;

    /** Appends a run and returns the additional memory used, in bytes. */
    int add(int level, int times) {
        int last = count == 0 ? 0 : runs[count - 1];
        if (count > 0 && last % LIMIT == level && last / LIMIT + (long) times <= MAX_RUN_LENGTH) {
            runs[count - 1] = last + times * ONE;
            return 0;
        }
        if (count == runs.length) {
            runs = Arrays.copyOf(runs, Math.max(8, 2 * count));
        }
        runs[count++] = times * ONE + level;
        return Integer.BYTES;
    }

    /** Remembers this state for {@link #reset}. */
    void mark() {
        markedCount = count;
        markedLast = count == 0 ? 0 : runs[count - 1];
    }

    void reset() {
        count = markedCount;
        if (count > 0) {
            runs[count - 1] = markedLast;
        }
    }

    void clear() {
        if (runs.length > 4L * count) {
            runs = NONE;
        }
        count = 0;
    }

    /** Returns the number of entries with the given level. */
    int countOf(int level) {
        int found = 0;
        for (int index = 0; index < count; index++) {
            found += runs[index] % LIMIT == level ? runs[index] / LIMIT : 0;
        }
        return found;
    }

    int total() {
        int total = 0;
        for (int index = 0; index < count; index++) {
            total += runs[index] / LIMIT;
        }
        return total;
    }

    /** Appends the levels in data page format, with a length prefix. */
    void write(ByteBuilder page, int highest) {
        int start = page.size();
        page.writeInt(0);
        HybridEncoder encoder = new HybridEncoder(page, HybridEncoder.widthOf(highest));
        for (int index = 0; index < count; index++) {
            encoder.add(runs[index] % LIMIT, runs[index] / LIMIT);
        }
        encoder.finish();
        page.putInt(start, page.size() - start - Integer.BYTES);
    }
}

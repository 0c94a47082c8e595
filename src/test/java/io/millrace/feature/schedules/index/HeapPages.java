package io.millrace.feature.schedules.index;

import java.nio.LongBuffer;
import java.util.Arrays;

/** Tiny pages, so that a few records split and merge them. Confined to one thread. */
public final class HeapPages implements Pages {
    public static final int PAGE_LONGS = 12;

    private int inUse;

    @Override
    public LongBuffer allocate() {
        inUse++;
        long[] garbage = new long[PAGE_LONGS];
        Arrays.fill(garbage, -7);
        return LongBuffer.wrap(garbage);
    }

    @Override
    public void release(LongBuffer page) {
        inUse--;
    }

    public int inUse() {
        return inUse;
    }
}

package io.millrace.feature.iceberg.parquet;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A pool of large arrays that are reused across files. Allocating them per file would make the garbage collector copy
 * them during stop-the-world pauses. It retains a few, and releases them under memory pressure. Thread-safe.
 */
final class ByteArrayPool {
    /** Shared by all files in the process, which are written by only one or two threads. */
    static final ByteArrayPool SHARED = new ByteArrayPool();

    private static final int MIN_SIZE_BITS = 16;
    private static final int MAX_SIZE_BITS = 22;
    private static final int ARRAYS_PER_SIZE = 3;

    private final AtomicReferenceArray<@Nullable SoftReference<byte[]>> freeArrays =
            new AtomicReferenceArray<>((MAX_SIZE_BITS - MIN_SIZE_BITS + 1) * ARRAYS_PER_SIZE);

    /** Returns an array of at least the given size, with arbitrary content. */
    byte[] acquire(int leastBytes) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, leastBytes) - 1);
        if (bits < MIN_SIZE_BITS || bits > MAX_SIZE_BITS) {
            return new byte[leastBytes];
        }
        int first = (bits - MIN_SIZE_BITS) * ARRAYS_PER_SIZE;
        for (int place = first; place < first + ARRAYS_PER_SIZE; place++) {
            SoftReference<byte[]> spare = freeArrays.getAndSet(place, null);
            byte[] array = spare == null ? null : spare.get();
            if (array != null) {
                return array;
            }
        }
        return new byte[1 << bits];
    }

    /** Returns an array to the pool. The caller must no longer use it. */
    void release(byte[] array) {
        int bits = Integer.numberOfTrailingZeros(array.length);
        if (Integer.bitCount(array.length) != 1 || bits < MIN_SIZE_BITS || bits > MAX_SIZE_BITS) {
            return;
        }
        int first = (bits - MIN_SIZE_BITS) * ARRAYS_PER_SIZE;
        SoftReference<byte[]> spare = new SoftReference<>(array);
        for (int place = first; place < first + ARRAYS_PER_SIZE; place++) {
            if (freeArrays.compareAndSet(place, null, spare)) {
                return;
            }
        }
    }
}

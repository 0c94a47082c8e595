package io.millrace.feature.tiering.runtime;

import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A pool of byte arrays for chunk downloads. Allocating one per chunk would cause many GC pauses per second, each
 * copying the data just received. Pooled arrays are released under heap pressure. Confined to the context of {@link
 * ChunkLoader}.
 */
final class ChunkBufferPool {
    /** Array sizes are rounded up to this step, because chunks end on batch boundaries and rarely have equal sizes. */
    private static final int STEP_BYTES = 1 << 20;

    private final int maxArrays;
    private final Deque<SoftReference<byte[]>> free = new ArrayDeque<>();

    /** Creates a pool that retains at most {@code maxArrays} arrays. */
    ChunkBufferPool(int maxArrays) {
        this.maxArrays = maxArrays;
    }

    /** Returns an array of at least the given size. The caller owns it until it returns it to the pool. */
    byte[] acquire(int sizeBytes) {
        for (SoftReference<byte[]> one = free.poll(); one != null; one = free.poll()) {
            byte[] array = one.get();
            if (array != null && array.length >= sizeBytes) {
                return array;
            }
        }
        return new byte[(sizeBytes + STEP_BYTES - 1) / STEP_BYTES * STEP_BYTES];
    }

    void release(byte[] array) {
        if (free.size() < maxArrays) {
            free.push(new SoftReference<>(array));
        }
    }
}

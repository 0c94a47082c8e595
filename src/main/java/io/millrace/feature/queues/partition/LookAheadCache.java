package io.millrace.feature.queues.partition;

import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.feature.queues.coordinator.KeyOrdering;
import io.millrace.log.record.HeapSlice;
import io.millrace.log.record.RecordSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Records that have been read but not yet delivered, so that a producer batch is not decompressed for each of its
 * records. Owned by its {@link KeyOrderedReader}.
 */
final class LookAheadCache {
    private static final int MAX_BYTES = 3 << 20;
    private static final int ENTRY_BYTES = 140;

    private final TreeMap<Long, ByteBuffer> byOffset = new TreeMap<>();
    private long heapBytes;

    /** Evicts the highest offsets, which are needed last, down to the size limit. Then adds the wanted records. */
    void add(Map<Long, ByteBuffer> batches, LongPredicate wanted) {
        while (heapBytes > MAX_BYTES) {
            heapBytes -= heapBytes(byOffset.pollLastEntry().getValue());
        }
        batches.forEach((offset, batch) -> {
            if (wanted.test(offset) && byOffset.putIfAbsent(offset, batch) == null) {
                heapBytes += heapBytes(batch);
            }
        });
    }

    /** Returns the size of a record, or {@link KeyOrdering#NOT_LOADED}. */
    int sizeBytes(long offset) {
        ByteBuffer batch = byOffset.get(offset);
        return batch == null ? KeyOrdering.NOT_LOADED : batch.remaining();
    }

    /** Removes and returns the acquired records. */
    RecordSlice take(List<AcquiredRun> acquired) {
        List<ByteBuffer> batches = new ArrayList<>();
        for (AcquiredRun run : acquired) {
            for (long offset = run.first(); offset <= run.last(); offset++) {
                ByteBuffer batch = Objects.requireNonNull(byOffset.remove(offset), "an acquired record is not cached");
                heapBytes -= heapBytes(batch);
                batches.add(batch);
            }
        }
        return HeapSlice.of(batches);
    }

    void clear() {
        byOffset.clear();
        heapBytes = 0;
    }

    long heapBytes() {
        return heapBytes;
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer retains its whole array.
    private static int heapBytes(ByteBuffer batch) {
        return ENTRY_BYTES + batch.array().length;
    }
}

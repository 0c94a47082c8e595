package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest reason with which each pending record was released, for a last attempt that ends without one. Owned by its partition.
 * Not persisted. Beyond its limit, it forgets the reasons of the lowest offsets.
 */
final class ReleaseReasons {
    private static final int MAX_HEAP_BYTES = 1 << 20;
    private static final int BYTES_PER_RUN = 160;

    private final OffsetRuns<String> runs = new OffsetRuns<>();
    /** An upper bound, which is corrected when it exceeds the limit. */
    private long heapBytes;

    void put(long first, long last, String reason) {
        if (reason.isEmpty()) {
            return;
        }
        runs.put(first, last, reason);
        heapBytes += sizeOf(reason) + BYTES_PER_RUN;
        if (heapBytes > MAX_HEAP_BYTES) {
            heapBytes = 0;
            runs.inOrder().forEach(run -> heapBytes += sizeOf(run.value()));
            while (heapBytes > MAX_HEAP_BYTES / 2) {
                Run<String> oldest = runs.first().orElseThrow();
                runs.remove(oldest.first(), oldest.last());
                heapBytes -= sizeOf(oldest.value());
            }
        }
    }

    private static long sizeOf(String reason) {
        return BYTES_PER_RUN + 2L * reason.length();
    }

    /** Removes the reasons of a range, and returns runs that cover it. A record without a reason has the empty string. */
    List<Run<String>> take(long first, long last) {
        List<Run<String>> taken = new ArrayList<>();
        long next = first;
        for (Run<String> run : runs.within(first, last)) {
            if (run.first() > next) {
                taken.add(new Run<>(next, run.first() - 1, ""));
            }
            taken.add(run);
            next = run.last() + 1;
        }
        if (next <= last) {
            taken.add(new Run<>(next, last, ""));
        }
        remove(first, last);
        return taken;
    }

    void remove(long first, long last) {
        if (runs.size() > 0) {
            runs.remove(first, last);
        }
    }

    long heapBytes() {
        return runs.size() == 0 ? 0 : heapBytes;
    }
}

package io.millrace.partition;

import io.millrace.storage.RetentionHold.Span;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps segments that retention would delete until the table of the topic has their records, each for so long at most. A restart counts anew. Owned by the
 * partition's context; bounded by the segments of the log.
 */
public final class TableHold {
    /** Since when segments are over, by their first offset. */
    private final TreeMap<Long, Long> overSinceMs = new TreeMap<>();

    /**
     * How many of the segments that are over may go.
     *
     * @param freeBelow what ends here or before is in the table, in the object store, or deleted on demand
     */
    public int release(List<Span> expired, long freeBelow, long holdMs, long nowMs) {
        overSinceMs.keySet().retainAll(expired.stream().map(Span::baseOffset).collect(Collectors.toSet()));
        expired.forEach(segment -> overSinceMs.putIfAbsent(segment.baseOffset(), nowMs));
        int count = 0;
        for (Span segment : expired) {
            if (segment.endOffset() > freeBelow
                    && nowMs - overSinceMs.getOrDefault(segment.baseOffset(), nowMs) < holdMs) {
                return count;
            }
            count++;
        }
        return count;
    }
}

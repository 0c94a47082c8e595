package io.millrace.feature.iceberg.runtime;

import io.millrace.log.RetentionHold.OffsetRange;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Retains expired segments until the topic's table has their records, up to a maximum hold time per segment. The time
 * starts again after a restart. Confined to one context; bounded by the number of segments.
 */
public final class TableRetentionHold {
    /** When each segment expired, by end offset, so that the time starts again when more of a segment expires. */
    private final TreeMap<Long, Long> expiredAtMs = new TreeMap<>();

    /**
     * Returns how many of the expired segments may be deleted.
     *
     * @param freeBelow segments that end at or before this offset are in the table or in tiered storage, or were
     *     removed by DeleteRecords
     */
    public int deletableCount(List<OffsetRange> expired, long freeBelow, long holdMs, long nowMs) {
        expiredAtMs
                .keySet()
                .retainAll(expired.stream().map(OffsetRange::endOffset).collect(Collectors.toSet()));
        expired.forEach(segment -> expiredAtMs.putIfAbsent(segment.endOffset(), nowMs));
        int count = 0;
        for (OffsetRange segment : expired) {
            if (segment.endOffset() > freeBelow
                    && nowMs - expiredAtMs.getOrDefault(segment.endOffset(), nowMs) < holdMs) {
                return count;
            }
            count++;
        }
        return count;
    }
}

package io.millrace.feature.iceberg.table.metadata;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The offsets of one partition that a commit added to a table. Immutable.
 *
 * @param leaderEpoch the leader epoch of the last record read, or -1 if there was none
 */
public record OffsetRange(int partition, long fromInclusive, long toExclusive, int leaderEpoch) {
    /** For each partition, the smallest range that covers all of the given ones. */
    public static List<OffsetRange> spanning(Stream<OffsetRange> ranges) {
        return List.copyOf(ranges.collect(
                        Collectors.toMap(OffsetRange::partition, range -> range, OffsetRange::span, TreeMap::new))
                .values());
    }

    private OffsetRange span(OffsetRange other) {
        OffsetRange last = toExclusive > other.toExclusive ? this : other;
        return new OffsetRange(
                partition, Math.min(fromInclusive, other.fromInclusive), last.toExclusive, last.leaderEpoch);
    }
}

package io.millrace.feature.tiering.http;

import java.util.List;

/** The offset range that a partition has in remote storage. Immutable. */
public record RemoteOffsets(int partition, long startOffset, long endOffset) {
    static long records(List<RemoteOffsets> ranges) {
        return ranges.stream()
                .mapToLong(range -> range.endOffset - range.startOffset)
                .sum();
    }
}

package io.millrace.feature.search.query;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A search's fetched but unscanned data, at most one run of batches per scan. Owned by its event loop. */
final class SearchReadBuffer {
    private static final Comparator<BufferedRead> FURTHEST_BEHIND_FIRST =
            Comparator.comparingLong(turn -> turn.scan().frontier());

    private static final Comparator<BufferedRead> BY_DECOMPRESSED_BYTES =
            Comparator.comparingInt(turn -> turn.cursor().decompressedBytes());

    /** What all cursors may keep between slices. Beyond that, each lane has reserved the heap for only one record. */
    private static final int MAX_DECOMPRESSED_BYTES = 2 << 20;

    private final Map<PartitionScan, BufferedRead> bufferedReads = new LinkedHashMap<>();

    /** One partition's batches and the search's position in them. */
    record BufferedRead(PartitionScan scan, BatchCursor cursor, int sizeBytes) {}

    void add(BufferedRead turn) {
        bufferedReads.put(turn.scan(), turn);
    }

    /**
     * Returns the data of the scans that the merge is waiting for, the furthest behind first. While the cursors keep too much
     * decompressed data, the largest one continues alone, or is dropped if its matches have to wait.
     *
     * @param looksAhead whether scans continue although they have matches
     */
    List<BufferedRead> selectAwaited(boolean looksAhead) {
        while (bufferedReads.values().stream()
                        .mapToLong(turn -> turn.cursor().decompressedBytes())
                        .sum()
                > MAX_DECOMPRESSED_BYTES) {
            BufferedRead largest = Collections.max(bufferedReads.values(), BY_DECOMPRESSED_BYTES);
            if (looksAhead || largest.scan().matches.isEmpty()) {
                return List.of(largest);
            }
            release(largest.scan());
        }
        return bufferedReads.values().stream()
                .filter(turn -> looksAhead || turn.scan().matches.isEmpty())
                .sorted(FURTHEST_BEHIND_FIRST)
                .toList();
    }

    void release(PartitionScan walk) {
        BufferedRead turn = bufferedReads.remove(walk);
        if (turn != null) {
            turn.cursor().close();
        }
    }

    /** Frees memory for another read by dropping the data that is needed last. It is fetched again later. */
    void trimTo(int bytes) {
        while (bufferedReads.values().stream()
                        .mapToLong(BufferedRead::sizeBytes)
                        .sum()
                > bytes) {
            release(Collections.max(bufferedReads.values(), FURTHEST_BEHIND_FIRST)
                    .scan());
        }
    }

    void releaseAll() {
        bufferedReads.values().forEach(turn -> turn.cursor().close());
        bufferedReads.clear();
    }
}

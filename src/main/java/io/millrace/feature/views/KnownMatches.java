package io.millrace.feature.views;

import io.millrace.partition.service.FetchIsolation;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Remembers a few offsets of matching records for each partition of a view, spread over its log. Once retention has deleted
 * one, it proves that a consumer at or before it has lost a record. Thread-safe: the arrays are never modified.
 */
final class KnownMatches {
    private static final int MAX_OFFSETS = 12;

    /** Entries take about 200 bytes each, so this is 1% of the heap. */
    private static final int HEAP_BYTES_PER_ENTRY = 20_000;

    private final Map<KnownGaps.Key, long[]> matches = new ConcurrentHashMap<>();
    private final long maxEntries;

    KnownMatches(long maxHeapBytes) {
        this.maxEntries = maxHeapBytes / HEAP_BYTES_PER_ENTRY;
    }

    void add(KnownGaps.Key key, long offset, long logStartOffset) {
        if (matches.size() >= maxEntries) {
            matches.clear(); // Also removes the entries of deleted and changed views.
        }
        matches.merge(key, new long[] {offset}, (known, added) -> with(known, offset, logStartOffset));
    }

    /** A match for read_committed is one for every reader. */
    boolean anyIn(KnownGaps.Key key, long start, long endExclusive) {
        return Stream.of(
                        key,
                        new KnownGaps.Key(key.programVersion(), key.partition(), FetchIsolation.LAST_STABLE_OFFSET))
                .map(matches::get)
                .filter(Objects::nonNull)
                .flatMapToLong(Arrays::stream)
                .anyMatch(offset -> start <= offset && offset < endExclusive);
    }

    private static long[] with(long[] known, long offset, long logStartOffset) {
        if (Arrays.binarySearch(known, offset) >= 0) {
            return known;
        }
        long[] all = Arrays.copyOf(known, known.length + 1);
        all[known.length] = offset;
        Arrays.sort(all);
        if (all.length <= MAX_OFFSETS) {
            return all;
        }
        // Of the deleted records, only the last one matters.
        int dropped = all[1] < logStartOffset ? 0 : closestToItsNeighbors(all);
        System.arraycopy(all, dropped + 1, all, dropped, MAX_OFFSETS - dropped);
        return Arrays.copyOf(all, MAX_OFFSETS);
    }

    private static int closestToItsNeighbors(long[] offsets) {
        int closest = 1;
        for (int index = 2; index < offsets.length - 1; index++) {
            if (offsets[index + 1] - offsets[index - 1] < offsets[closest + 1] - offsets[closest - 1]) {
                closest = index;
            }
        }
        return closest;
    }
}

package io.millrace.feature.views;

import io.millrace.partition.service.FetchIsolation;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers, for each partition of a view, the last range of offsets in which the filter matched nothing. Readers skip
 * it, and it does not count as lag. A range is valid for one definition and one leader epoch, because a new leader can
 * have other records at the same offsets. If the filter decodes payloads, it is also valid for only one revision of the
 * schemas, because a record can match once its schema is registered. Thread-safe.
 */
final class KnownGaps {
    /** Entries take about 150 bytes each, so this is 2% of the heap. */
    private static final int HEAP_BYTES_PER_ENTRY = 7_500;

    /** The schema revision of a gap that does not depend on schemas. */
    static final long ANY_SCHEMAS = Long.MIN_VALUE;

    private final Map<Key, Gap> gaps = new ConcurrentHashMap<>();
    private final long maxEntries;

    /** One partition under one {@link ViewProgram#version}. Aborted records are a gap only for read_committed. */
    record Key(long programVersion, int partition, FetchIsolation isolation) {}

    /**
     * A range without a match.
     *
     * @param leaderEpoch the partition's leader epoch when the range was read
     * @param lastBatchEpoch the leader epoch of the last batch in the range
     * @param schemaRevision the revision of the schemas before the range was read, or {@link #ANY_SCHEMAS}
     */
    record Gap(long start, long endExclusive, int leaderEpoch, int lastBatchEpoch, long schemaRevision) {}

    KnownGaps(long maxHeapBytes) {
        this.maxEntries = maxHeapBytes / HEAP_BYTES_PER_ENTRY;
    }

    /** Returns the known gap that contains an offset. */
    Optional<Gap> at(Key key, long offset, int leaderEpoch, long schemaRevision) {
        return Optional.ofNullable(gaps.get(key))
                .filter(gap -> gap.schemaRevision() == ANY_SCHEMAS || gap.schemaRevision() == schemaRevision)
                .filter(gap ->
                        gap.leaderEpoch() == leaderEpoch && gap.start() <= offset && offset < gap.endExclusive());
    }

    void add(Key key, Gap gap) {
        if (gaps.size() >= maxEntries) {
            gaps.clear(); // Also removes the entries of deleted and changed views. Readers add the others again.
        }
        gaps.merge(key, gap, KnownGaps::merge);
    }

    /** Joins two gaps that touch, and otherwise keeps the later one. */
    private static Gap merge(Gap known, Gap added) {
        if (known.leaderEpoch() != added.leaderEpoch() || known.schemaRevision() != added.schemaRevision()) {
            return added;
        }
        Gap later = added.endExclusive() > known.endExclusive() ? added : known;
        boolean touch = added.start() <= known.endExclusive() && known.start() <= added.endExclusive();
        return touch
                ? new Gap(
                        Math.min(known.start(), added.start()),
                        later.endExclusive(),
                        later.leaderEpoch(),
                        later.lastBatchEpoch(),
                        later.schemaRevision())
                : later;
    }
}

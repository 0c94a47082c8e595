package io.millrace.feature.search.tally;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A filter that collects statistics and matches nothing. Placed after a search's other filters, it makes the search
 * return only statistics. Updated by one worker at a time; its published snapshot may be read concurrently.
 */
public final class RecordTally implements RecordFilter {
    private static final int RECORDS_PER_SNAPSHOT = 10_000;

    private final DistinctCount distinctKeys = new DistinctCount();
    private final Sizes keys = new Sizes();
    private final Sizes values = new Sizes();
    private final Map<Integer, Long> byPartition = new TreeMap<>();
    private long records;
    private long withoutKey;
    private long withoutValue;
    private long withHeaders;
    private long oldestMs = Long.MAX_VALUE;
    private long newestMs = Long.MIN_VALUE;
    private volatile Stats latest = snapshot();

    /**
     * The collected statistics. Immutable.
     *
     * @param distinctKeys an estimate
     * @param withoutValue the number of tombstones
     * @param timesMs the oldest and newest timestamps; empty if there are no records
     */
    public record Stats(
            long records,
            long withoutKey,
            long withoutValue,
            long withHeaders,
            long distinctKeys,
            Sizes.Summary keys,
            Sizes.Summary values,
            List<Long> timesMs,
            Map<Integer, Long> byPartition) {
        public Stats {
            timesMs = List.copyOf(timesMs);
            byPartition = Map.copyOf(byPartition);
        }
    }

    @Override
    public Verdict test(CandidateRecord record) {
        count(record);
        if (records % RECORDS_PER_SNAPSHOT == 0) {
            latest = snapshot();
        }
        return Verdict.REJECTED;
    }

    private void count(CandidateRecord record) {
        records++;
        byPartition.merge(record.partition(), 1L, Long::sum);
        oldestMs = Math.min(oldestMs, record.timestampMs());
        newestMs = Math.max(newestMs, record.timestampMs());
        ByteBuffer key = record.key();
        if (key == null) {
            withoutKey++;
        } else {
            keys.add(key.remaining());
            distinctKeys.add(key);
        }
        ByteBuffer value = record.value();
        if (value == null) {
            withoutValue++;
        } else {
            values.add(value.remaining());
        }
        withHeaders += record.headers().isEmpty() ? 0 : 1;
    }

    private Stats snapshot() {
        return new Stats(
                records,
                withoutKey,
                withoutValue,
                withHeaders,
                distinctKeys.estimate(),
                keys.summary(),
                values.summary(),
                records == 0 ? List.of() : List.of(oldestMs, newestMs),
                byPartition);
    }

    /** Returns a recent snapshot. Safe to call while a worker is counting. */
    public Stats latest() {
        return latest;
    }

    /** Returns the complete statistics. Must not be called while a worker is counting. */
    public Stats finalStats() {
        return snapshot();
    }
}

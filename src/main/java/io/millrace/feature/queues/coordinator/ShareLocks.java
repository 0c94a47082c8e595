package io.millrace.feature.queues.coordinator;

import io.millrace.common.Invariants;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Counts locked records by expiry time. Owned by its partition. */
final class ShareLocks {
    private final TreeMap<Long, Long> countsByEnd = new TreeMap<>();
    private long count;

    void add(long untilMs, long records) {
        countsByEnd.merge(untilMs, records, Long::sum);
        count += records;
    }

    void remove(long untilMs, long records) {
        long left = countsByEnd.merge(untilMs, -records, Long::sum);
        Invariants.check(left >= 0, "released %d more records than were locked until %d", -left, untilMs);
        if (left == 0) {
            countsByEnd.remove(untilMs);
        }
        count -= records;
    }

    long count() {
        return count;
    }

    /** Returns when the first lock expires. */
    OptionalLong firstMs() {
        return countsByEnd.isEmpty() ? OptionalLong.empty() : OptionalLong.of(countsByEnd.firstKey());
    }
}

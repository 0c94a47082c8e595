package io.millrace.feature.iceberg.runtime;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;

/**
 * Tracks how long open transactions have blocked a table. A busy partition always has an open transaction, so only the
 * age of its current first one counts. Confined to {@link TopicJob}.
 */
final class OpenTransactions {
    private record Blocked(long offset, long sinceNanos) {}

    private final Map<Integer, Blocked> blocked = new HashMap<>();
    private long records;

    void update(List<OpenRange> ranges, long nowNanos) {
        Map<Integer, Blocked> now = new HashMap<>();
        for (OpenRange range : ranges) {
            if (range.records() > 0) {
                Blocked before = blocked.get(range.partition());
                now.put(
                        range.partition(),
                        before != null && before.offset() == range.fromInclusive()
                                ? before
                                : new Blocked(range.fromInclusive(), nowNanos));
            }
        }
        blocked.clear();
        blocked.putAll(now);
        records = ranges.stream().mapToLong(OpenRange::records).sum();
    }

    /** Returns the number of offsets beyond the last stable offsets. */
    long records() {
        return records;
    }

    private Optional<Entry<Integer, Blocked>> oldest(long nowNanos) {
        return blocked.entrySet().stream()
                .max((one, other) -> Long.compare(
                        nowNanos - one.getValue().sinceNanos(),
                        nowNanos - other.getValue().sinceNanos()));
    }

    long ageMs(long nowNanos) {
        return oldest(nowNanos)
                .map(found -> (nowNanos - found.getValue().sinceNanos()) / 1_000_000)
                .orElse(0L);
    }

    /** Describes the oldest open transaction and how to find its producer. */
    String describe(long nowNanos) {
        return oldest(nowNanos)
                .map(found -> "A transaction that started at offset "
                        + found.getValue().offset() + " of partition " + found.getKey()
                        + " is still open. Later records cannot be read until it completes. To find its producer, run:"
                        + " millrace transaction list --state ongoing")
                .orElse("");
    }
}

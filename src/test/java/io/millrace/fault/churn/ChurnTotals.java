package io.millrace.fault.churn;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Counts what {@link ChurnLoad}s have done, to show that a run exercised everything. Thread-safe. */
public final class ChurnTotals {
    private final Map<Event, Long> counts = new ConcurrentHashMap<>();

    public enum Event {
        ACKNOWLEDGED_RECORDS,
        LARGE_RECORDS,
        TOMBSTONES,
        COMMITS,
        ABORTS,
        RECORD_DELETIONS,
        TOPIC_RECREATIONS,
        DIRECTORY_MOVES,
        FAILED_SENDS,
        FAILED_OPERATIONS
    }

    void count(Event event) {
        counts.merge(event, 1L, Long::sum);
    }

    public long of(Event event) {
        return counts.getOrDefault(event, 0L);
    }

    @Override
    public String toString() {
        return Arrays.stream(Event.values())
                .map(event ->
                        of(event) + " " + event.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.joining(", "));
    }
}

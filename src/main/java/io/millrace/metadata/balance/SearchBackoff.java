package io.millrace.metadata.balance;

import io.millrace.metadata.balance.Move.Reason;
import java.util.HashMap;
import java.util.Map;

/**
 * The searches for a move that have recently found nothing. They are the most expensive ones, and an imbalance that
 * cannot be corrected would otherwise repeat them in every plan. Not thread-safe.
 */
final class SearchBackoff {
    private final Map<Search, Long> failedAtMs = new HashMap<>();
    private long nowMs;

    private record Search(Reason reason, int source) {}

    void advance(long timeMs, long backoffMs) {
        nowMs = timeMs;
        failedAtMs.values().removeIf(atMs -> timeMs - atMs >= backoffMs);
    }

    boolean skips(Reason reason, Broker source) {
        return failedAtMs.containsKey(new Search(reason, source.id));
    }

    void foundNothing(Reason reason, Broker source) {
        failedAtMs.put(new Search(reason, source.id), nowMs);
    }

    void clear() {
        failedAtMs.clear();
    }
}

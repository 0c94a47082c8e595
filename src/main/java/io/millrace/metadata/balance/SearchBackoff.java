package io.millrace.metadata.balance;

import io.millrace.metadata.balance.Move.Reason;
import java.util.HashMap;
import java.util.Map;

/**
 * The searches for a move that have recently run out of candidates. They are the most expensive ones, and an imbalance that
 * cannot be corrected would otherwise repeat them in every plan. Not thread-safe.
 */
final class SearchBackoff {
    private final Map<Search, Long> exhaustedAtMs = new HashMap<>();
    private long nowMs;

    private record Search(Reason reason, int source) {}

    void advance(long timeMs, long backoffMs) {
        nowMs = timeMs;
        exhaustedAtMs.values().removeIf(atMs -> timeMs - atMs >= backoffMs);
    }

    boolean skips(Reason reason, Broker source) {
        return exhaustedAtMs.containsKey(new Search(reason, source.id));
    }

    void exhausted(Reason reason, Broker source) {
        exhaustedAtMs.put(new Search(reason, source.id), nowMs);
    }

    void clear() {
        exhaustedAtMs.clear();
    }
}

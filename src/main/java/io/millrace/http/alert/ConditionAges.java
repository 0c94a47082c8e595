package io.millrace.http.alert;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks how long conditions have lasted. Thread-safe because the map is concurrent; its size is the number of
 * simultaneous conditions.
 */
final class ConditionAges {
    private final Map<String, Long> sinceNanos = new ConcurrentHashMap<>();

    /** Records the current conditions and resets the age of all others. */
    void observe(Collection<String> now, long nowNanos) {
        sinceNanos.keySet().retainAll(new HashSet<>(now));
        now.forEach(each -> sinceNanos.putIfAbsent(each, nowNanos));
    }

    /** Returns how long a condition has lasted, or 0 if it is new or absent. */
    long ageMs(String what, long nowNanos) {
        return (nowNanos - sinceNanos.getOrDefault(what, nowNanos)) / 1_000_000;
    }
}

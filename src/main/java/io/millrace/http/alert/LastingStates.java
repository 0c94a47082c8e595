package io.millrace.http.alert;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Since when things have been as they are. Thread-safe because the map is concurrent; grows with what is observed at once. */
final class LastingStates {
    private final Map<String, Long> sinceNanos = new ConcurrentHashMap<>();

    /** Takes in all that is so now; whatever is not among it begins anew the next time. */
    void observe(Collection<String> now, long nowNanos) {
        sinceNanos.keySet().retainAll(new HashSet<>(now));
        now.forEach(each -> sinceNanos.putIfAbsent(each, nowNanos));
    }

    /** How long it has been so; 0 for what is new or not so. */
    long ageMs(String what, long nowNanos) {
        return (nowNanos - sinceNanos.getOrDefault(what, nowNanos)) / 1_000_000;
    }
}

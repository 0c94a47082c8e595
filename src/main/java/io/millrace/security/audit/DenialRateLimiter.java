package io.millrace.security.audit;

import io.millrace.security.audit.AuditEvent.Occurrences;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Limits denial events to 100 per second per address and counts the rest, so that a client that probes names cannot
 * fill the disk. Thread-safe because each address's usage is an immutable value in a concurrent map.
 */
final class DenialRateLimiter {
    static final int MAX_PER_SECOND = 100;
    static final int MAX_ADDRESSES = 10_000;

    private static final long SECOND_MS = 1_000;

    /** Addresses beyond the map's capacity share one limit. */
    private static final String OTHERS = "others";

    private final ConcurrentMap<String, Window> addresses = new ConcurrentHashMap<>();

    /**
     * The denials of one address.
     *
     * @param beganMs the monotonic start time of the second that {@code used} covers
     * @param suppressed the suppressed denials; null if there are none
     */
    private record Window(long beganMs, int used, @Nullable Occurrences suppressed) {}

    /** Denials that were suppressed rather than logged individually. */
    record Suppressed(String address, Occurrences span) {}

    /** Returns whether a denial may be logged. Otherwise it is counted. */
    boolean tryAcquire(String address, long nowMs, long timeMs) {
        boolean known = addresses.size() < MAX_ADDRESSES || addresses.containsKey(address);
        AtomicBoolean admitted = new AtomicBoolean();
        addresses.compute(known ? address : OTHERS, (same, before) -> {
            Occurrences leftOut = before == null ? null : before.suppressed();
            boolean fresh = before == null || nowMs - before.beganMs() >= SECOND_MS;
            int used = fresh ? 0 : before.used();
            long beganMs = fresh ? nowMs : before.beganMs();
            admitted.setPlain(used < MAX_PER_SECOND);
            return admitted.getPlain()
                    ? new Window(beganMs, used + 1, leftOut)
                    : new Window(beganMs, used, leftOut == null ? Occurrences.once(timeMs) : leftOut.plus(timeMs));
        });
        return admitted.getPlain();
    }

    /** Returns the denials suppressed since the last call, and evicts idle addresses. */
    List<Suppressed> drainSuppressed(long nowMs) {
        List<Suppressed> all = new ArrayList<>();
        for (String address : addresses.keySet()) {
            addresses.computeIfPresent(address, (same, used) -> {
                if (used.suppressed() != null) {
                    all.add(new Suppressed(address, used.suppressed()));
                }
                return nowMs - used.beganMs() >= SECOND_MS ? null : new Window(used.beganMs(), used.used(), null);
            });
        }
        return all;
    }
}

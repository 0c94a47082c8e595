package io.millrace.security.audit;

import io.millrace.security.audit.AuditEvent.Span;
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
    static final int MOST_IN_A_SECOND = 100;
    static final int MAX_ADDRESSES = 10_000;

    private static final long SECOND_MS = 1_000;

    /** Addresses beyond the map's capacity share one limit. */
    private static final String OTHERS = "others";

    private final ConcurrentMap<String, Used> addresses = new ConcurrentHashMap<>();

    /**
     * The denials of one address.
     *
     * @param beganMs the monotonic start time of the second that {@code used} covers
     * @param leftOut the suppressed denials; null if there are none
     */
    private record Used(long beganMs, int used, @Nullable Span leftOut) {}

    /** Denials that were suppressed rather than logged individually. */
    record LeftOut(String address, Span span) {}

    /** Returns whether a denial may be logged. Otherwise it is counted. */
    boolean admits(String address, long nowMs, long timeMs) {
        boolean known = addresses.size() < MAX_ADDRESSES || addresses.containsKey(address);
        AtomicBoolean admitted = new AtomicBoolean();
        addresses.compute(known ? address : OTHERS, (same, before) -> {
            Span leftOut = before == null ? null : before.leftOut();
            boolean fresh = before == null || nowMs - before.beganMs() >= SECOND_MS;
            int used = fresh ? 0 : before.used();
            long beganMs = fresh ? nowMs : before.beganMs();
            admitted.setPlain(used < MOST_IN_A_SECOND);
            return admitted.getPlain()
                    ? new Used(beganMs, used + 1, leftOut)
                    : new Used(beganMs, used, leftOut == null ? Span.once(timeMs) : leftOut.and(timeMs));
        });
        return admitted.getPlain();
    }

    /** Returns the denials suppressed since the last call, and evicts idle addresses. */
    List<LeftOut> due(long nowMs) {
        List<LeftOut> all = new ArrayList<>();
        for (String address : addresses.keySet()) {
            addresses.computeIfPresent(address, (same, used) -> {
                if (used.leftOut() != null) {
                    all.add(new LeftOut(address, used.leftOut()));
                }
                return nowMs - used.beganMs() >= SECOND_MS ? null : new Used(used.beganMs(), used.used(), null);
            });
        }
        return all;
    }
}

package io.millrace.security.audit;

import io.millrace.security.audit.AuditEvent.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates actions that repeat within a minute, so that a producer generates one line per minute. The first
 * occurrence is logged immediately. Repeats are logged as one event at the end of each minute, until a minute passes
 * without any.
 *
 * <p>Thread-safe because each count is an immutable value in a concurrent map.
 */
final class AuditAggregator {
    static final long WINDOW_MS = 60_000;
    static final int MAX_DEEDS = 20_000;

    private final ConcurrentMap<Repeated, Window> windows = new ConcurrentHashMap<>();

    /** The aggregation key: a caller and an action. */
    record Repeated(AuditedCaller who, AuditAction deed) {}

    /**
     * The repeats since the last event.
     *
     * @param endsMs the end of the window, in monotonic time
     * @param repeats null if there are none yet
     */
    private record Window(long endsMs, @Nullable Span repeats) {
        Window and(long timeMs) {
            return new Window(endsMs, repeats == null ? Span.once(timeMs) : repeats.and(timeMs));
        }
    }

    /** Aggregated repeats that are due to be logged. */
    record Sum(Repeated of, Span span) {}

    /** Counts an action if an event for it was logged within the last minute. */
    boolean counts(Repeated deed, long timeMs) {
        return windows.containsKey(deed)
                && windows.computeIfPresent(deed, (same, window) -> window.and(timeMs)) != null;
    }

    /**
     * Opens a window for an action that is being logged, if capacity allows.
     *
     * @return false if another thread opened it first; the action is then counted and needs no event
     */
    boolean begins(Repeated deed, long nowMs, long timeMs) {
        if (isFull()) {
            return !counts(deed, timeMs);
        }
        return windows.putIfAbsent(deed, new Window(nowMs + WINDOW_MS, null)) == null || !counts(deed, timeMs);
    }

    boolean isFull() {
        return windows.size() >= MAX_DEEDS;
    }

    /**
     * Returns the repeats of the windows that have ended by {@code nowMs}. Pass {@link Long#MAX_VALUE} for all windows.
     */
    List<Sum> due(long nowMs) {
        List<Sum> sums = new ArrayList<>();
        for (Repeated deed : windows.keySet()) {
            windows.computeIfPresent(deed, (same, window) -> {
                if (window.endsMs() > nowMs) {
                    return window;
                }
                Span repeats = window.repeats();
                if (repeats == null) {
                    return null;
                }
                sums.add(new Sum(deed, repeats));
                return new Window(window.endsMs() + WINDOW_MS, null);
            });
        }
        return sums;
    }
}

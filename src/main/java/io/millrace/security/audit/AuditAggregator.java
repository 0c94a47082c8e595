package io.millrace.security.audit;

import io.millrace.security.audit.AuditEvent.Occurrences;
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
    static final int MAX_ACTIONS = 20_000;

    private final ConcurrentMap<Key, Window> windows = new ConcurrentHashMap<>();

    /** The aggregation key: a caller and an action. */
    record Key(AuditedCaller caller, AuditAction action) {}

    /**
     * The repeats since the last event.
     *
     * @param endsMs the end of the window, in monotonic time
     * @param repeats null if there are none yet
     */
    private record Window(long endsMs, @Nullable Occurrences repeats) {
        Window plus(long timeMs) {
            return new Window(endsMs, repeats == null ? Occurrences.once(timeMs) : repeats.plus(timeMs));
        }
    }

    /** Aggregated repeats that are due to be logged. */
    record Aggregate(Key key, Occurrences span) {}

    /** Counts an action if an event for it was logged within the last minute. */
    boolean tryAggregate(Key deed, long timeMs) {
        return windows.containsKey(deed)
                && windows.computeIfPresent(deed, (same, window) -> window.plus(timeMs)) != null;
    }

    /**
     * Opens a window for an action that is being logged, if capacity allows.
     *
     * @return false if another thread opened it first; the action is then counted and needs no event
     */
    boolean tryOpenWindow(Key deed, long nowMs, long timeMs) {
        if (isFull()) {
            return !tryAggregate(deed, timeMs);
        }
        return windows.putIfAbsent(deed, new Window(nowMs + WINDOW_MS, null)) == null || !tryAggregate(deed, timeMs);
    }

    boolean isFull() {
        return windows.size() >= MAX_ACTIONS;
    }

    /**
     * Returns the repeats of the windows that have ended by {@code nowMs}. Pass {@link Long#MAX_VALUE} for all windows.
     */
    List<Aggregate> drainDue(long nowMs) {
        List<Aggregate> sums = new ArrayList<>();
        for (Key deed : windows.keySet()) {
            windows.computeIfPresent(deed, (same, window) -> {
                if (window.endsMs() > nowMs) {
                    return window;
                }
                Occurrences repeats = window.repeats();
                if (repeats == null) {
                    return null;
                }
                sums.add(new Aggregate(deed, repeats));
                return new Window(window.endsMs() + WINDOW_MS, null);
            });
        }
        return sums;
    }
}

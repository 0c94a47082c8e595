package io.millrace.security.login;

import io.millrace.common.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The HTTP clients that have recently used a password. They have no connection that would show it. Thread-safe. */
public final class RecentLogins {
    public static final Duration WINDOW = Duration.ofMinutes(5);

    private static final int MAX_LOGINS = 10_000;
    private static final long SWEEP_INTERVAL_MS = 1_000;

    private final Clock clock;
    private final Map<PasswordLogin, Long> lastSeenMs = new ConcurrentHashMap<>();
    private volatile long nextSweepMs = Long.MIN_VALUE;
    private volatile long truncatedUntilMs = Long.MIN_VALUE;

    /** A login, and the time since its last request. */
    public record Entry(PasswordLogin login, long idleMs) {}

    public RecentLogins(Clock clock) {
        this.clock = clock;
    }

    /** Records a request. */
    public void add(PasswordLogin login) {
        long nowMs = clock.monotonicMs();
        if (lastSeenMs.size() >= MAX_LOGINS && nowMs >= nextSweepMs) {
            nextSweepMs = nowMs + SWEEP_INTERVAL_MS;
            lastSeenMs.values().removeIf(seenMs -> nowMs - seenMs >= WINDOW.toMillis());
        }
        if (lastSeenMs.size() < MAX_LOGINS || lastSeenMs.containsKey(login)) {
            lastSeenMs.put(login, nowMs);
        } else {
            truncatedUntilMs = nowMs + WINDOW.toMillis();
        }
    }

    /** Returns the logins of a user within the {@link #WINDOW}. */
    public List<Entry> of(String user) {
        long nowMs = clock.monotonicMs();
        return lastSeenMs.entrySet().stream()
                .filter(entry -> entry.getKey().user().equals(user))
                .map(entry -> new Entry(entry.getKey(), Math.max(0, nowMs - entry.getValue())))
                .filter(entry -> entry.idleMs() < WINDOW.toMillis())
                .toList();
    }

    /** Returns whether a login within the {@link #WINDOW} was not recorded because of the limit. */
    public boolean isTruncated() {
        return clock.monotonicMs() < truncatedUntilMs;
    }
}

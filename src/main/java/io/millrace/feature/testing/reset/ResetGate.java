package io.millrace.feature.testing.reset;

import io.millrace.common.Clock;
import io.millrace.coordinator.group.service.OffsetLookups;
import io.millrace.service.consume.Resets;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Hides a reset from the clients of this broker. Thread-safe.
 *
 * <p>Requests wait while the gate is closed, so that no client creates a declared topic with default settings. A removed
 * member keeps its old positions until its next heartbeat. It gets no records until then, because it would skip some of
 * the new topic, or receive them again after it has rejoined.
 */
public final class ResetGate implements Resets {
    /** Opens the gate if the broker that runs the reset has died. */
    private static final long MAX_CLOSED_MS = 120_000;

    /** Twice the longest default heartbeat interval. */
    private static final long STALE_POSITIONS_MS = 10_000;

    private final Clock clock;
    private final OffsetLookups lookups;
    private final AtomicReference<Closure> closure;
    private final AtomicLong resets = new AtomicLong();
    private final Map<String, Long> staleUntilMs = new ConcurrentHashMap<>();

    private record Closure(String resetId, long untilMs) {}

    private static final Closure OPEN = new Closure("", Long.MIN_VALUE);

    public ResetGate(Clock clock, OffsetLookups lookups) {
        this.lookups = lookups;
        this.clock = clock;
        this.closure = new AtomicReference<>(OPEN);
    }

    /** Returns false if another reset is in progress. */
    boolean close(String resetId) {
        Closure before = Objects.requireNonNull(closure.get());
        long nowMs = clock.monotonicMs();
        if (nowMs < before.untilMs() || !closure.compareAndSet(before, new Closure(resetId, nowMs + MAX_CLOSED_MS))) {
            return false;
        }
        resets.incrementAndGet();
        return true;
    }

    void open(String resetId, Collection<String> removedClientIds) {
        long nowMs = clock.monotonicMs();
        staleUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        removedClientIds.forEach(clientId -> staleUntilMs.put(clientId, nowMs + STALE_POSITIONS_MS));
        lookups.clear();
        closure.updateAndGet(current -> current.resetId().equals(resetId) ? OPEN : current);
    }

    @Override
    public boolean isInProgress() {
        return clock.monotonicMs() < Objects.requireNonNull(closure.get()).untilMs();
    }

    @Override
    public long count() {
        return resets.get();
    }

    public boolean hasStalePositions(String clientId) {
        return clock.monotonicMs() < staleUntilMs.getOrDefault(clientId, Long.MIN_VALUE);
    }

    /** The offsets that a member has looked up while it was removed are not those that it starts from. */
    public void onRejoined(String clientId, String clientHost) {
        if (staleUntilMs.remove(clientId) != null) {
            lookups.forget(clientId, "/" + clientHost);
        }
    }
}

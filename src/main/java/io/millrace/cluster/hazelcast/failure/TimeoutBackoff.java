package io.millrace.cluster.hazelcast.failure;

/**
 * The factor by which a broker lengthens its heartbeat and election timeouts. Confined to one thread at a time. Times
 * are monotonic.
 *
 * <p>One outage causes several signs of overload in quick succession, and says nothing about the next minute. Signs
 * within {@link #INCIDENT_MS} therefore count as one incident, and a first incident changes nothing. Each further one
 * doubles the factor, up to {@link #MAX_FACTOR}. Each {@link #QUIET_MS} without a sign halves it.
 */
final class TimeoutBackoff {
    static final int MAX_FACTOR = 4;
    static final long INCIDENT_MS = 15_000;
    static final long QUIET_MS = 60_000;

    private static final long NEVER_MS = Long.MIN_VALUE / 2;

    private int factorAtLastSign = 1;
    private long lastSignMs = NEVER_MS;
    private long incidentStartMs = NEVER_MS;

    void onSignOfOverload(long nowMs) {
        int factor = factor(nowMs);
        if (nowMs - incidentStartMs >= INCIDENT_MS) {
            boolean isRepeated = factor > 1 || nowMs - lastSignMs < QUIET_MS;
            factor = isRepeated ? Math.min(MAX_FACTOR, factor * 2) : 1;
            incidentStartMs = nowMs;
        }
        factorAtLastSign = factor;
        lastSignMs = nowMs;
    }

    int factor(long nowMs) {
        long halvings = Math.min(MAX_FACTOR, (nowMs - lastSignMs) / QUIET_MS);
        return Math.max(1, factorAtLastSign >> halvings);
    }
}

package io.millrace.kafka.net;

/**
 * Tracks the memory that one connection holds and applies backpressure: reading pauses above a limit and resumes at
 * half of it. The broker-wide limits are in {@link RequestIntake} and {@link ResponseAdmission}. Confined to the
 * connection's event loop.
 */
final class ConnectionBudget {
    /** A connection may use this fraction of the broker's heap for requests other than Produce. */
    private static final int DECODED_DIVISOR = 32;

    private final ConnectionLimits limits;
    private final long maxDecodedBytes;
    private long inFlightBytes;
    private long decodedBytes;
    private long unsentBytes;

    ConnectionBudget(ConnectionLimits limits, long nodeDecodedBytes) {
        this.limits = limits;
        this.maxDecodedBytes = nodeDecodedBytes / DECODED_DIVISOR;
    }

    /** Counts a request until {@link #onRequestCompleted}. */
    void admit(int costBytes, boolean produce) {
        inFlightBytes += costBytes;
        decodedBytes += produce ? 0 : costBytes;
    }

    void onRequestCompleted(int costBytes, boolean produce) {
        admit(-costBytes, produce);
    }

    void onSendStarted(long bytes) {
        unsentBytes += bytes;
    }

    void onSendCompleted(long bytes) {
        unsentBytes -= bytes;
    }

    /** Whether no request is in flight. */
    boolean isIdle() {
        return inFlightBytes == 0;
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    long unsentBytes() {
        return unsentBytes;
    }

    /** Whether another response may be encoded. */
    boolean mayRespond() {
        return unsentBytes <= limits.maxUnsentBytes();
    }

    /** Whether a socket that is being read must stop. */
    boolean mustPause() {
        return inFlightBytes > limits.maxInFlightBytes() || decodedBytes > maxDecodedBytes || !mayRespond();
    }

    /** Whether a socket that {@link #mustPause} stopped may be read again. */
    boolean mayResume() {
        return inFlightBytes <= limits.maxInFlightBytes() / 2
                && decodedBytes <= maxDecodedBytes / 2
                && unsentBytes <= limits.maxUnsentBytes() / 2;
    }
}

package io.millrace.feature.queues.coordinator;

/**
 * A consumer's acknowledgment of a range of acquired records. Immutable.
 *
 * @param last the last offset, inclusive
 * @param backoffMs the backoff before released records are redelivered, or the duration of a renewed lock; {@link
 *     #AS_CONFIGURED} for the group's
 * @param error a human-readable reason for a release or rejection, or empty if the consumer gave none
 */
public record Acknowledgement(long first, long last, AcknowledgeType type, long backoffMs, String error) {
    /** Selects the group's configured backoff. */
    public static final long AS_CONFIGURED = -1;

    /** The longest backoff that a consumer may request. */
    public static final long MAX_BACKOFF_MS = 24 * 3_600_000L;

    /** This and lower backoffs mark unsent records. */
    private static final long UNSENT = -2;

    /** Returns records that the broker has acquired but not sent, or that a worker gives back unprocessed. That does not count as a delivery. */
    public static Acknowledgement unsent(long first, long last) {
        return unsent(first, last, 0);
    }

    /** Like {@link #unsent(long, long)}, but the records become available only after a delay. */
    public static Acknowledgement unsent(long first, long last, long delayMs) {
        return new Acknowledgement(first, last, AcknowledgeType.RELEASE, UNSENT - delayMs, "");
    }

    public boolean isUnsent() {
        return backoffMs <= UNSENT;
    }

    long unsentDelayMs() {
        return UNSENT - backoffMs;
    }

    /** Creates an acknowledgment with only the fields that Kafka's protocol has. */
    public Acknowledgement(long first, long last, AcknowledgeType type) {
        this(first, last, type, AS_CONFIGURED, "");
    }

    /** Returns how long a renewal locks its records. */
    public int lockMs(int configuredMs) {
        return backoffMs == AS_CONFIGURED ? configuredMs : (int) backoffMs;
    }

    /** The acknowledgment type. */
    public enum AcknowledgeType {
        /** There is no record at this offset. */
        GAP,
        /** The record was processed successfully. */
        ACCEPT,
        /** The record may be redelivered. */
        RELEASE,
        /** The record must not be redelivered. */
        REJECT,
        /** The record is still being processed, so its acquisition lock is renewed. */
        RENEW
    }
}

package io.millrace.feature.queues.coordinator;

/**
 * The reason why a record is no longer delivered. Immutable.
 *
 * @param rejected true if a consumer rejected it, false if it reached the delivery limit
 * @param memberId the member that last acquired it, or empty if unknown
 * @param error the error that the member reported, or empty
 * @param missing whether the record is known to be gone from the log
 */
public record DeliveryFailure(boolean rejected, String memberId, String error, boolean missing) {
    /** The record was removed from the log before it was completed. */
    public static final DeliveryFailure REMOVED = new DeliveryFailure(false, "", "", true);

    /** Longer errors are truncated to this length. */
    public static final int MAX_ERROR_CHARS = 4_096;

    public DeliveryFailure {
        error = error.length() > MAX_ERROR_CHARS ? error.substring(0, MAX_ERROR_CHARS) : error;
    }

    public DeliveryFailure(boolean rejected, String memberId, String error) {
        this(rejected, memberId, error, false);
    }

    DeliveryFailure asMissing() {
        return new DeliveryFailure(rejected, memberId, error, true);
    }

    DeliveryFailure withError(String other) {
        return new DeliveryFailure(rejected, memberId, other, missing);
    }
}

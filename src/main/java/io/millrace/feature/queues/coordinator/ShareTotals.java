package io.millrace.feature.queues.coordinator;

/**
 * How the completed records of a share partition have ended since it was created or reset. Offsets without a record count as
 * neither. Immutable.
 *
 * @param done the accepted records
 * @param failed the records that were rejected, reached the delivery limit, or were deleted before they were completed
 */
public record ShareTotals(long done, long failed) {
    public static final ShareTotals ZERO = new ShareTotals(0, 0);

    ShareTotals plusDone(long records) {
        return new ShareTotals(done + records, failed);
    }

    ShareTotals plusFailed(long records) {
        return new ShareTotals(done, failed + records);
    }

    /** Takes a record back. The state does not keep how each record ended, but it is failed records that get redriven. */
    ShareTotals redriven() {
        return failed > 0 ? plusFailed(-1) : new ShareTotals(Math.max(0, done - 1), 0);
    }
}

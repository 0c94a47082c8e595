package io.millrace.feature.queues.coordinator;

/**
 * A range of failed records that are archived once they have been written to the DLQ. Immutable.
 *
 * @param last the last offset, inclusive
 * @param deliveries the delivery count
 * @param redrives how many times they have been redriven before
 */
public record ArchivingRun(long first, long last, int deliveries, DeliveryFailure failure, int redrives) {
    public long count() {
        return last - first + 1;
    }

    /** Returns at most this many of the first records. */
    public ArchivingRun limitedTo(long records) {
        return new ArchivingRun(first, first + Math.min(count(), records) - 1, deliveries, failure, redrives);
    }
}

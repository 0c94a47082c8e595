package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Statistics of one share partition, for monitoring. Immutable by convention.
 *
 * @param startOffset the first offset that is not completed
 * @param endOffset the first offset that has never been delivered
 * @param available the available records below the end offset, except those that key ordering has not yet delivered
 * @param inBackoff the released records that are in backoff
 * @param archiving the records waiting to be written to the DLQ
 * @param firstLockEndMs the monotonic time at which the first acquisition lock expires; empty if no record is acquired
 * @param inFlight the number of acquired records by member
 * @param attempts the number of uncompleted records by delivery count
 */
public record SharePartitionStats(
        long startOffset,
        long endOffset,
        long available,
        long inBackoff,
        long archiving,
        OptionalLong firstLockEndMs,
        Map<String, Long> inFlight,
        Map<Integer, Long> attempts) {
    static SharePartitionStats of(ShareRecords records) {
        Map<String, Long> inFlight = new TreeMap<>();
        Map<Integer, Long> attempts = new TreeMap<>(records.delays().countsByDeliveries());
        long free = records.delays().dueCount();
        long givenUp = 0;
        for (Run<Delivery> run : records.runs().inOrder()) {
            Delivery delivery = run.value();
            boolean skipped = records.isOrdered() && delivery.count() == 0;
            free += delivery.isAvailable() && !skipped ? run.count() : 0;

            givenUp += delivery.state() == RecordState.ARCHIVING ? run.count() : 0;
            if (delivery.state() == RecordState.ACQUIRED) {
                inFlight.merge(LockOwners.consumerOf(delivery.memberId()), run.count(), Long::sum);
            }
            if (!delivery.state().isTerminal() && !skipped) {
                attempts.merge(delivery.count(), run.count(), Long::sum);
            }
        }
        return new SharePartitionStats(
                records.startOffset(),
                records.endOffset(),
                free,
                records.delays().delayedCount(),
                givenUp,
                records.firstLockMs(),
                inFlight,
                attempts);
    }
}

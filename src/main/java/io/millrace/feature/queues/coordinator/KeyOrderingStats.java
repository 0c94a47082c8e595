package io.millrace.feature.queues.coordinator;

import io.millrace.log.record.RecordKey;
import java.util.List;

/**
 * The look-ahead of a key-ordered share partition, for monitoring. Immutable.
 *
 * @param records the uncompleted records in the look-ahead
 * @param waiting those that wait for an earlier record with their key
 * @param full whether the look-ahead cannot grow until records are completed
 * @param blockingKeys the keys with the most waiting records, in descending order
 */
public record KeyOrderingStats(int records, int waiting, boolean full, List<BlockingKey> blockingKeys) {
    /**
     * A key and its first uncompleted record.
     *
     * @param memberId the member that has acquired the record, or empty
     * @param waiting the number of later records with this key in the look-ahead
     */
    public record BlockingKey(
            RecordKey key,
            long offset,
            RecordState state,
            boolean inBackoff,
            int deliveries,
            String memberId,
            int waiting) {}
}

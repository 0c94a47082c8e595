package io.millrace.feature.queues.dlq;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;

/**
 * The failure metadata of records that a group sends to the DLQ for the same reason. Immutable.
 *
 * @param deliveries the delivery count; 0 if deliveries are not counted
 * @param member the client and host that last acquired the records; empty if unknown
 * @param error the error text from that client or an operator; may be empty
 * @param redrives the number of earlier redrives
 */
public record DeadLetterMetadata(
        String groupId,
        TopicPartition source,
        TopicId sourceId,
        DeadLetterReason reason,
        int deliveries,
        String member,
        String error,
        int redrives) {
    DeadLetterMetadata withRedrives(int times) {
        return new DeadLetterMetadata(groupId, source, sourceId, reason, deliveries, member, error, times);
    }

    /** Returns whether an earlier DLQ record is of the same group and partition. */
    boolean isLike(DeadLetterHeaders.Parsed earlier) {
        return earlier.groupId().equals(groupId)
                && earlier.source().partition() == source.partition()
                && earlier.sourceId()
                        .map(sourceId::equals)
                        .orElseGet(() -> earlier.source().equals(source));
    }

    DeadLetterMetadata withError(String other) {
        return new DeadLetterMetadata(groupId, source, sourceId, reason, deliveries, member, other, redrives);
    }
}

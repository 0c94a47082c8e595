package io.millrace.partition.transaction;

import io.millrace.common.TopicPartition;
import java.util.List;

/**
 * A verification request to the transaction coordinator, sent before a transactional append. Immutable.
 *
 * @param addsPartitions whether partitions that are not yet in the transaction are added (transaction version 2); otherwise they
 *     are rejected
 */
public record TransactionCheck(
        String transactionalId,
        long producerId,
        short producerEpoch,
        List<TopicPartition> partitions,
        boolean addsPartitions) {
    public TransactionCheck {
        partitions = List.copyOf(partitions);
    }
}

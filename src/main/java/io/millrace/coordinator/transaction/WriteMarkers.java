package io.millrace.coordinator.transaction;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Effect;
import java.util.List;

/**
 * An effect that writes a transaction's markers until every partition has one or is deleted, and then reports back with
 * {@link MarkersWritten}. Immutable.
 *
 * @param producer the producer ID and epoch of the markers
 */
public record WriteMarkers(
        String transactionalId,
        ProducerIdentity producer,
        boolean commit,
        int transactionVersion,
        List<TopicPartition> partitions)
        implements Effect {
    /** Creates the effect for a prepared transaction. */
    static WriteMarkers of(String transactionalId, Transaction prepared) {
        return new WriteMarkers(
                transactionalId,
                prepared.producer(),
                prepared.state() == TransactionState.PREPARE_COMMIT,
                prepared.clientVersion(),
                List.copyOf(prepared.partitions()));
    }
}

package io.millrace.cli.transaction;

import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;

/** A transaction that is open on one partition. Immutable. */
record OpenTransaction(TopicPartition partition, ProducerState producer) {
    /**
     * Returns the spec that aborts it on this partition. The coordinator epoch is at least 0, even if no marker has
     * been written yet.
     */
    AbortTransactionSpec abortSpec() {
        return new AbortTransactionSpec(
                partition,
                producer.producerId(),
                (short) producer.producerEpoch(),
                Math.max(0, producer.coordinatorEpoch().orElse(0)));
    }

    long startOffset() {
        return producer.currentTransactionStartOffset().orElse(-1);
    }
}

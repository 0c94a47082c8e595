package io.millrace.feature.schedules.delivery;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster as the leader of one schedule partition sees it, in one leader epoch. Futures complete on the calling
 * thread, within a timeout. A request that returned an error may have been executed anyway, or may still be executed.
 */
public interface DeliveryCluster {
    /**
     * Initializes a producer with one of the partition's transactional IDs, which the later requests use. It completes
     * once any earlier transaction with that ID has ended.
     */
    Future<Outcome<ProducerIdentity>> initProducer(int slot);

    /** Adds partitions to the producer's transaction. */
    Future<Optional<OperationError>> addPartitions(ProducerIdentity producer, List<TopicPartition> partitions);

    /** Appends a transactional batch to a partition on any broker, with the same validation as for a client. */
    Future<Optional<OperationError>> append(TopicPartition partition, ByteBuffer batch);

    /** Appends a batch to the schedule partition with acks=all, only in this leader epoch, and returns its offset. */
    Future<Outcome<Long>> appendProgress(ByteBuffer batch);

    /** Ends the transaction, and returns the identity for the next one. */
    Future<Outcome<ProducerIdentity>> end(ProducerIdentity producer, boolean commit);

    /** Returns a function for one round. It gives a record's target partition, or an error if the present metadata shows that it cannot accept records. */
    Function<ScheduledRecord, Outcome<TopicPartition>> targets();

    /** Returns the DLQ partition, after creating its topic if necessary. */
    Future<Outcome<TopicPartition>> deadLetterPartition();

    /** Completes after a delay. */
    Future<Void> pause(long delayMs);
}

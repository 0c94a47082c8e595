package io.millrace.partition.transaction;

import io.millrace.common.TopicPartition;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The outcome of a transaction, to be written to its partitions. Immutable.
 *
 * @param producerEpoch the marker's epoch: the transaction's, or the next one with transaction version 2
 * @param coordinatorEpoch the leader epoch of the coordinator's partition; rejected if a partition has seen a newer one
 * @param commit true to commit, false to abort
 * @param transactionVersion 2 if the producer epoch is bumped for each transaction (KIP-890), otherwise 0 or 1
 */
public record TransactionMarker(
        long producerId,
        short producerEpoch,
        int coordinatorEpoch,
        boolean commit,
        short transactionVersion,
        List<TopicPartition> partitions) {
    public TransactionMarker {
        partitions = List.copyOf(partitions);
    }

    /** Returns a copy with different partitions. */
    public TransactionMarker withPartitions(List<TopicPartition> others) {
        return new TransactionMarker(producerId, producerEpoch, coordinatorEpoch, commit, transactionVersion, others);
    }

    /** Returns the control batch for one partition. */
    public ByteBuffer toBatch(long nowMs) {
        ControlRecord.Type type = commit ? ControlRecord.Type.COMMIT : ControlRecord.Type.ABORT;
        return RecordBatchBuilder.uncompressed()
                .baseOffset(0)
                .producer(producerId, producerEpoch, RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(nowMs, new ControlRecord(type, coordinatorEpoch))
                .build();
    }
}

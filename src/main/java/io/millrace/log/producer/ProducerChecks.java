package io.millrace.log.producer;

import com.google.errorprone.annotations.FormatMethod;
import io.millrace.common.OperationError;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates a producer's batch against the producer state on the leader. Pure; allocates nothing for an accepted batch.
 */
final class ProducerChecks {
    private final TopicPartition partition;

    ProducerChecks(TopicPartition partition) {
        this.partition = partition;
    }

    /**
     * Validates a batch before it is written.
     *
     * @param state the producer's state, or null if the producer is unknown
     */
    ProducerVerdict validate(
            RecordBatch batch,
            @Nullable ProducerState state,
            boolean knowsSequence,
            AppendOrigin origin,
            RestorePoint restore)
            throws CorruptRecordException {
        if (batch.isControl()) {
            return state == null ? ProducerVerdict.ACCEPTED : validateMarker(batch, state, origin);
        }
        ProducerVerdict verdict = state == null
                ? ProducerVerdict.ACCEPTED
                : validateRecords(batch, state, knowsSequence && origin.isFromProducer(), restore);
        boolean begins = batch.isTransactional() && (state == null || !state.inTransaction());
        if (verdict instanceof ProducerVerdict.Accepted && begins && origin == AppendOrigin.CLIENT) {
            return rejected(
                    OperationError.Reason.INVALID_TXN_STATE,
                    "producer %d (epoch %d) has no ongoing transaction that includes %s",
                    batch.producerId(),
                    batch.producerEpoch(),
                    partition);
        }
        return verdict;
    }

    private ProducerVerdict validateRecords(
            RecordBatch batch, ProducerState state, boolean sequenced, RestorePoint restore) {
        int slot = sequenced ? state.duplicateOf(batch, restore.renameOffset()) : -1;
        if (slot >= 0) {
            return restore.isInDoubt(batch, state.lastOffset(slot)) ? stopped(batch) : state.duplicate(slot);
        }
        if (batch.producerEpoch() < state.producerEpoch()) {
            return state.producerEpoch() == RestorePoint.STOPPED_EPOCH && !batch.isTransactional()
                    ? stopped(batch)
                    : fenced(state, batch);
        }
        if (sequenced && !isInSequence(state, batch)) {
            if (!state.isOldDuplicate(batch)) {
                return outOfOrder(state, batch);
            }
            // Its offset is unknown. Only a producer that has continued its sequence since the restore is known to
            // retry.
            return restore.isInDoubt(batch, batch.baseSequence() == 0 ? 0 : state.lastOffset(0))
                    ? stopped(batch)
                    : state.oldDuplicate();
        }
        return state.inTransaction() ? validateTransactional(batch, state) : ProducerVerdict.ACCEPTED;
    }

    private ProducerVerdict validateTransactional(RecordBatch batch, ProducerState state) {
        if (!batch.isTransactional()) {
            return rejected(
                    OperationError.Reason.INVALID_TXN_STATE,
                    "producer %d sent a non-transactional batch to %s, where it has an ongoing transaction",
                    state.producerId(),
                    partition);
        }
        // A newer epoch would start a new transaction while the current one is still open.
        return batch.producerEpoch() == state.producerEpoch()
                ? ProducerVerdict.ACCEPTED
                : rejected(
                        OperationError.Reason.INVALID_TXN_STATE,
                        "producer %d sent epoch %d to %s, where its transaction with epoch %d is still ongoing",
                        state.producerId(),
                        batch.producerEpoch(),
                        partition,
                        state.producerEpoch());
    }

    private static boolean isInSequence(ProducerState state, RecordBatch batch) {
        int sequence = batch.baseSequence();
        if (state.producerEpoch() == RecordBatch.NO_PRODUCER_EPOCH) {
            return true;
        }
        return batch.producerEpoch() == state.producerEpoch()
                ? sequence == RecordBatch.addSequence(state.lastSequence(), 1)
                : sequence == 0;
    }

    private ProducerVerdict validateMarker(RecordBatch batch, ProducerState state, AppendOrigin origin)
            throws CorruptRecordException {
        if (batch.producerEpoch() < state.producerEpoch()) {
            return fenced(state, batch);
        }
        Optional<ControlRecord> marker = ControlRecord.in(batch);
        if (marker.isPresent() && marker.get().coordinatorEpoch() < state.coordinatorEpoch()) {
            return rejected(
                    OperationError.Reason.TRANSACTION_COORDINATOR_FENCED,
                    "a transaction marker of producer %d for %s has coordinator epoch %d, which is older than the"
                            + " current coordinator epoch %d",
                    state.producerId(),
                    partition,
                    marker.get().coordinatorEpoch(),
                    state.coordinatorEpoch());
        }
        // Such a marker introduces its epoch. If the epoch is already known, the marker is a duplicate and must not end
        // a transaction that has started since.
        boolean repeated = origin == AppendOrigin.BUMPED_MARKER && batch.producerEpoch() == state.producerEpoch();
        return repeated ? ProducerVerdict.REPEATED_MARKER : ProducerVerdict.ACCEPTED;
    }

    private ProducerVerdict stopped(RecordBatch batch) {
        return rejected(
                OperationError.Reason.PRODUCER_FENCED,
                "%s was deleted and restored, and producer %d has repeated sequence numbers from before the deletion. The broker"
                        + " cannot tell a retry from new records, so it has stopped this producer. Restart the producer, and check"
                        + " whether its failed records are in the topic before you send them again.",
                partition,
                batch.producerId());
    }

    private ProducerVerdict outOfOrder(ProducerState state, RecordBatch batch) {
        return rejected(
                OperationError.Reason.OUT_OF_ORDER_SEQUENCE,
                "producer %d (epoch %d) sent out-of-order sequence number %d to %s, where the last sequence"
                        + " number is %d in epoch %d",
                state.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                partition,
                state.lastSequence(),
                state.producerEpoch());
    }

    private ProducerVerdict fenced(ProducerState state, RecordBatch batch) {
        return rejected(
                OperationError.Reason.INVALID_PRODUCER_EPOCH,
                "producer %d sent epoch %d to %s, where its current epoch is %d",
                state.producerId(),
                batch.producerEpoch(),
                partition,
                state.producerEpoch());
    }

    @FormatMethod
    private static ProducerVerdict rejected(OperationError.Reason reason, String template, Object... arguments) {
        return new ProducerVerdict.Rejected(
                new OperationError(reason, String.format(Locale.ROOT, template, arguments)));
    }
}

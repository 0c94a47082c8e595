package io.millrace.feature.queues.coordinator;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.Optional;

/** Checks an acknowledgment against the records of a share partition. Stateless. */
final class AcknowledgementValidator {
    private AcknowledgementValidator() {}

    /** Returns why a member cannot acknowledge a range, if it cannot. */
    static Optional<OperationError> validate(ShareRecords records, String memberId, Acknowledgement range) {
        boolean byReceipt = LockOwners.isRequest(memberId);
        boolean needsLock = range.type() == Acknowledgement.AcknowledgeType.RELEASE
                || range.type() == Acknowledgement.AcknowledgeType.RENEW;
        if (byReceipt && needsLock && range.first() < records.startOffset()) {
            return notAcquired(range.first(), memberId);
        }
        if (range.last() < records.startOffset()) {
            return Optional.empty(); // Already completed, by retention or by another consumer.
        }
        if (range.last() >= records.endOffset()) {
            return Optional.of(new OperationError(
                    Reason.INVALID_REQUEST,
                    "Offset " + range.last()
                            + " was never delivered to this group. The share partition's end offset is "
                            + records.endOffset() + "."));
        }
        for (Run<Delivery> run : records.within(range.first(), range.last())) {
            RecordState state = run.value().state();
            // An HTTP client repeats its request if the response is lost.
            boolean repeated = byReceipt && !needsLock && (state.isTerminal() || state == RecordState.ARCHIVING);
            if (!repeated && !run.value().belongsTo(memberId)) {
                return notAcquired(run.first(), memberId);
            }
        }
        return Optional.empty();
    }

    private static Optional<OperationError> notAcquired(long offset, String memberId) {
        return Optional.of(new OperationError(
                Reason.INVALID_RECORD_STATE,
                "Offset " + offset + " is not acquired by member " + memberId
                        + ". Its acquisition lock may have expired."));
    }
}

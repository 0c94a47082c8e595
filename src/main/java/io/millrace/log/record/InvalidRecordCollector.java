package io.millrace.log.record;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.RecordError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the invalid records of one batch. The whole batch is rejected, but with per-record errors (KIP-467) a client
 * can fail those records and resend the others.
 *
 * <p>Confined to the calling worker. Bounded: only the first thousand errors are reported.
 */
final class InvalidRecordCollector {
    private static final int MAX_ERRORS = 1_000;
    private static final int MAX_SHOWN = 3;

    private final List<RecordError> recordErrors = new ArrayList<>(0);
    private OperationError.Reason reason = OperationError.Reason.INVALID_RECORD;
    private int count;

    /** Adds an error for a record. {@code fault} completes a sentence whose subject is the record. */
    void add(int index, OperationError.Reason why, String fault) {
        count++;
        if (why == OperationError.Reason.INVALID_TIMESTAMP) {
            reason = why; // As in Kafka, an out-of-range timestamp determines the error code.
        }
        if (recordErrors.size() < MAX_ERRORS) {
            recordErrors.add(new RecordError(index, "record " + index + " of the batch " + fault));
        }
    }

    /** Returns the error for the batch, or empty if all records are valid. */
    Optional<OperationError> error() {
        if (recordErrors.isEmpty()) {
            return Optional.empty();
        }
        List<String> shown =
                recordErrors.stream().limit(MAX_SHOWN).map(RecordError::message).toList();
        String more = count > MAX_SHOWN ? ", and " + (count - MAX_SHOWN) + " more invalid records" : "";
        return Optional.of(new OperationError(reason, String.join("; ", shown) + more, recordErrors));
    }
}

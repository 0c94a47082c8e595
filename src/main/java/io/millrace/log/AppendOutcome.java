package io.millrace.log;

import io.millrace.common.OperationError;

/** The result of an append to a log. Immutable. */
public sealed interface AppendOutcome {
    /**
     * The batches were appended. They become readable up to {@code end} once the high watermark reaches it.
     *
     * @param baseOffset offset of the first record
     * @param logAppendTimeMs the broker's timestamp, or -1 if the topic keeps the producer's timestamps
     * @param end the new log end
     */
    record Appended(long baseOffset, long logAppendTimeMs, long logStartOffset, LogPosition end)
            implements AppendOutcome {}

    /**
     * The batch duplicates one of the producer's retained batches, so the original result is returned (idempotence).
     */
    record Duplicate(long baseOffset, long lastOffset, long logAppendTimeMs, long logStartOffset)
            implements AppendOutcome {}

    /**
     * The batch is an old duplicate: its producer missed the acknowledgment and has since written more than five other
     * batches.
     *
     * @param beforeOffset the original batch ends at or before this offset
     */
    record OldDuplicate(long beforeOffset, long logStartOffset) implements AppendOutcome {}

    /** Nothing was appended. */
    record Rejected(OperationError error, long logStartOffset) implements AppendOutcome {}
}

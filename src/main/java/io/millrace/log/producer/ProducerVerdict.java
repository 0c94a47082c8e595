package io.millrace.log.producer;

import io.millrace.common.OperationError;

/** The result of validating a batch against the producer state. Immutable. */
public sealed interface ProducerVerdict {
    /** The batch may be appended. */
    ProducerVerdict ACCEPTED = new Accepted();

    /** The batch is a marker that is already in the log. */
    ProducerVerdict REPEATED_MARKER = new RepeatedMarker();

    /** The batch may be appended. */
    record Accepted() implements ProducerVerdict {}

    /** The batch duplicates one of the producer's last five, whose offsets are returned. */
    record Duplicate(long baseOffset, long lastOffset, long timestampMs) implements ProducerVerdict {}

    /**
     * The batch is already in the log, but is too old for its offsets to be known.
     *
     * @param beforeOffset the original batch ends at or before this offset
     */
    record OldDuplicate(long beforeOffset) implements ProducerVerdict {}

    /** The marker is already in the log, at an unknown offset. */
    record RepeatedMarker() implements ProducerVerdict {}

    /** The batch is rejected. */
    record Rejected(OperationError error) implements ProducerVerdict {}
}

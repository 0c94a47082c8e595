package io.millrace.feature.schedules.timing;

import java.util.Optional;

/** What a producer requests with one record of a schedule topic. Immutable. */
public sealed interface Instruction {
    /**
     * Deliver the record.
     *
     * @param id replaces the partition's pending record with the same ID
     * @param dueMs the first due time, which is never before the record's append time
     */
    record Deliver(Optional<String> id, long dueMs, Optional<Repetition> repetition) implements Instruction {}

    /** Cancel an earlier record. */
    sealed interface Cancel extends Instruction {}

    /** Cancel the partition's pending record with this ID. */
    record CancelId(String id) implements Cancel {}

    /** Cancel the partition's pending record at this offset. */
    record CancelOffset(long offset) implements Cancel {}
}

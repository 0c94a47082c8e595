package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicId;
import java.util.Optional;

/** Where a group's unconsumed records begin in a partition for which the group coordinator has no committed offset. Immutable. */
public sealed interface StartOffset {

    /**
     * A share-partition start offset.
     *
     * @param completed the later records whose delivery is complete
     * @param delayed the later records that were released with a delay that has not ended
     * @param bound a message that names the bound of the broker that holds back records, if one does
     * @param done the jobs that were accepted since the group started
     * @param failed the jobs that have failed since then, and were not redriven
     * @param extended whether a worker keeps extending the lock of a job
     */
    record Shared(
            long offset,
            long completed,
            long delayed,
            Optional<BlockingRecord> blocking,
            Optional<String> bound,
            long done,
            long failed,
            boolean extended)
            implements StartOffset {
        public Shared(long offset, long completed) {
            this(offset, completed, 0, Optional.empty(), Optional.empty(), 0, 0, false);
        }
    }

    /** The offset that a member looked up when it was assigned the partition, according to its {@code auto.offset.reset}. */
    record Reset(TopicId topicId, long offset, String memberId) implements StartOffset {}

    /** The cases without an offset. */
    enum Missing implements StartOffset {
        /** The consumer may have started anywhere, so the whole log counts as lag. */
        NOT_OBSERVED,

        /** The share group has not fetched from the partition yet. It will start at the end, so it has no lag there. */
        NOT_STARTED,

        /** The share group has not fetched from the partition yet. It will start at the beginning, so the whole log is its lag. */
        STARTS_AT_EARLIEST,

        /** The share coordinator did not respond. */
        UNAVAILABLE
    }

    /** Returns the offset from which the log is unconsumed, which may be below the log start offset. */
    default Optional<Long> from() {
        return switch (this) {
            case Shared shared -> Optional.of(shared.offset());
            case Reset reset -> Optional.of(reset.offset());
            case Missing missing ->
                missing == Missing.NOT_OBSERVED || missing == Missing.STARTS_AT_EARLIEST
                        ? Optional.of(0L)
                        : Optional.empty();
        };
    }
}

package io.millrace.service.reset;

import java.util.Map;

/** Where an offset reset moves a group in each partition. Immutable. */
public sealed interface ResetTarget {
    record Earliest() implements ResetTarget {}

    record Latest() implements ResetTarget {}

    record Offset(long offset) implements ResetTarget {}

    /** The offsets of an earlier plan, by partition. The reset must select exactly these partitions. */
    record Planned(Map<Integer, Long> offsets) implements ResetTarget {}

    /** The first record at or after a time, or the end of a partition that has none. */
    record Timestamp(long timestampMs) implements ResetTarget {}

    /**
     * A shift from the committed offset, backward if negative.
     *
     * @param orFromStart whether a partition without a committed offset is shifted from its start, instead of rejected
     */
    record Shift(long records, boolean orFromStart) implements ResetTarget {}
}

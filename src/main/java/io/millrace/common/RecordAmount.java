package io.millrace.common;

import io.millrace.common.text.Amounts;

/**
 * The size of a part of a log. Immutable.
 *
 * @param records the number of committed records
 * @param estimated whether the records were not all counted
 */
public record RecordAmount(long records, long bytes, boolean estimated) {
    public static final RecordAmount NONE = new RecordAmount(0, 0, false);

    /** Estimates the records of a range from its offsets, which include markers, aborted records and compaction gaps. */
    public static RecordAmount ofOffsets(long offsets) {
        return offsets > 0 ? new RecordAmount(offsets, 0, true) : NONE;
    }

    /** Returns a count such as "15 records" or "about 2,000,000 records". */
    public static String describe(long records, boolean estimated) {
        return (estimated ? "about " : "") + Amounts.count(records, "record");
    }

    public RecordAmount plus(RecordAmount other) {
        return new RecordAmount(records + other.records, bytes + other.bytes, estimated || other.estimated);
    }
}

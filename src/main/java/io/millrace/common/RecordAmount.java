package io.millrace.common;

/**
 * The size of a part of a log, in records and bytes. Immutable.
 *
 * @param records the number of offsets, which is the best estimate available without reading the records
 */
public record RecordAmount(long records, long bytes) {
    public static final RecordAmount NONE = new RecordAmount(0, 0);

    public RecordAmount plus(RecordAmount other) {
        return new RecordAmount(records + other.records, bytes + other.bytes);
    }

    /** Returns this amount minus another, floored at zero. */
    public RecordAmount minus(RecordAmount other) {
        return new RecordAmount(Math.max(0, records - other.records), Math.max(0, bytes - other.bytes));
    }
}

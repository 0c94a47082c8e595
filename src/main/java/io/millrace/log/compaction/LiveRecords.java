package io.millrace.log.compaction;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordReader;

/**
 * Decides which records of a log are still needed, in place of compaction by key. A record may make earlier records
 * obsolete, so the cleaner removes records in offset order, and only those that every replica has. Thread-safe.
 */
public interface LiveRecords {
    /** Returns the offset below which {@link #isLive} can decide. */
    long endOffset();

    /** Returns whether the reader's current record must be retained. */
    boolean isLive(RecordReader record) throws CorruptRecordException;
}

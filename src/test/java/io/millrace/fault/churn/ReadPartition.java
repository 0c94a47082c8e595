package io.millrace.fault.churn;

import java.util.List;

/**
 * What a read_committed consumer read from a partition.
 *
 * @param logStartOffset as reported before the records were read
 * @param records in offset order
 */
record ReadPartition(long logStartOffset, List<Entry> records) {
    /** @param id the {@link SentRecord#id} */
    record Entry(long offset, long id) {}
}

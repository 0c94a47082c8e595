package io.millrace.partition.service;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.EpochEnd;
import io.millrace.log.record.RecordSlice;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The fetch result for one partition. The receiver must close {@code records}.
 *
 * @param abortedTransactions only for read_committed
 * @param divergingEpoch set when the reader's last epoch and offset do not match this log
 * @param preferredReadReplica the preferred read replica, which the reader should fetch from instead
 * @param tombstoneWatermark for a schedule topic, the offset after the last record that the cleaner has removed; otherwise 0
 */
public record FetchedPartition(
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        List<AbortedTransaction> abortedTransactions,
        RecordSlice records,
        Optional<EpochEnd> divergingEpoch,
        OptionalInt preferredReadReplica,
        long tombstoneWatermark) {
    /** The tagged field of a partition in a Fetch response that has a positive {@link #tombstoneWatermark}, as an int64. */
    public static final int WATERMARK_TAG = 10_000;

    /** Creates a result without a preferred read replica or a watermark. */
    public FetchedPartition(
            long highWatermark,
            long lastStableOffset,
            long logStartOffset,
            List<AbortedTransaction> abortedTransactions,
            RecordSlice records,
            Optional<EpochEnd> divergingEpoch) {
        this(
                highWatermark,
                lastStableOffset,
                logStartOffset,
                abortedTransactions,
                records,
                divergingEpoch,
                OptionalInt.empty(),
                0);
    }
}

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
 * @param aborted only for read_committed
 * @param diverging set when the reader's last epoch and offset do not match this log
 * @param nearerReplica the preferred read replica, which the reader should fetch from instead
 */
public record FetchedPartition(
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        List<AbortedTransaction> aborted,
        RecordSlice records,
        Optional<EpochEnd> diverging,
        OptionalInt nearerReplica) {
    /** Creates a result without a preferred read replica. */
    public FetchedPartition(
            long highWatermark,
            long lastStableOffset,
            long logStartOffset,
            List<AbortedTransaction> aborted,
            RecordSlice records,
            Optional<EpochEnd> diverging) {
        this(highWatermark, lastStableOffset, logStartOffset, aborted, records, diverging, OptionalInt.empty());
    }
}

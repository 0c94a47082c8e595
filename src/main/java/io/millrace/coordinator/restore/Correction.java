package io.millrace.coordinator.restore;

import io.millrace.common.PartitionId;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Scans a restored log for state that the restore has invalidated, and appends records that correct it. Confined to one
 * thread.
 */
public interface Correction {

    /**
     * The correction for one internal topic, provided as an extension. Immutable.
     *
     * @param factory creates a correction from the restored log end offsets of all partitions
     */
    record ForTopic(String topic, Function<Map<PartitionId, Long>, Correction> factory) {}

    /** Consumes the next record. */
    void accept(RecordBatch batch, ByteBuffer key, @Nullable ByteBuffer value);

    /** Adds the correcting records, if any. Deterministic: every broker adds the same records for the same input. */
    void addTo(RecordBatchBuilder batch);
}

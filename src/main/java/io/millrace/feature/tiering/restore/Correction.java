package io.millrace.feature.tiering.restore;

import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Scans a restored log for state that the restore has invalidated, and appends records that correct it. Confined to one
 * thread.
 */
interface Correction {
    /** Consumes the next record. */
    void accept(RecordBatch batch, ByteBuffer key, @Nullable ByteBuffer value);

    /** Adds the correcting records, if any. Deterministic: every broker adds the same records for the same input. */
    void addTo(RecordBatchBuilder batch);
}

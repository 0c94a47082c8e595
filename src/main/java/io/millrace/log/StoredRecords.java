package io.millrace.log;

import io.millrace.common.Outcome;
import io.millrace.log.producer.RestorePoint;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Compares what a producer sends with what it has sent before, leaving out the fields that the broker sets. Reads the log on its owner. */
record StoredRecords(PartitionLog log) implements RestorePoint.StoredBatches {
    @Override
    public Optional<Boolean> hasRecordsOf(long lastOffset, RecordBatch batch) throws IOException {
        if (!(log.read(lastOffset, 1, log.logEnd(), true) instanceof Outcome.Done<RecordSlice> found)) {
            return Optional.empty();
        }
        try (RecordSlice slice = found.value()) {
            if (slice.sizeBytes() < RecordBatch.HEADER_BYTES) {
                return Optional.empty();
            }
            RecordBatch stored = new RecordBatch().wrap(RecordSlice.copyOf(slice), 0);
            boolean asSent = stored.lastOffset() == lastOffset
                    && stored.recordCount() == batch.recordCount()
                    && !stored.hasDeleteHorizon()
                    && stored.compressionId() == batch.compressionId();
            return asSent
                    ? Optional.of(stored.baseTimestampMs() == batch.baseTimestampMs()
                            && records(stored).equals(records(batch)))
                    : Optional.empty();
        }
    }

    private static ByteBuffer records(RecordBatch batch) {
        ByteBuffer bytes = batch.bytes();
        return bytes.position(bytes.position() + RecordBatch.HEADER_BYTES);
    }
}

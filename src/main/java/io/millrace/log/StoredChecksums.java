package io.millrace.log;

import io.millrace.common.Outcome;
import io.millrace.log.producer.RestorePoint;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recognizes a retry by its checksum, which covers its producer, sequence, timestamps and records. Reads the log on its owner. */
record StoredChecksums(PartitionLog log) implements RestorePoint.StoredBatches {
    private static final Logger LOG = LoggerFactory.getLogger(StoredChecksums.class);

    @Override
    public boolean contains(long lastOffset, RecordBatch batch) {
        try {
            if (!(log.read(lastOffset, 1, log.logEnd(), true) instanceof Outcome.Done<RecordSlice> found)) {
                return false;
            }
            try (RecordSlice stored = found.value()) {
                ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
                return stored.sizeBytes() == batch.sizeBytes()
                        && stored.read(header, 0) == RecordBatch.HEADER_BYTES
                        && new RecordBatch().wrap(header.flip(), 0).crc() == batch.crc();
            }
        } catch (IOException unreadable) {
            LOG.warn(
                    "{}: cannot read offset {} to recognize a retry, so that batch may be stored twice: {}",
                    log.topicPartition(),
                    lastOffset,
                    unreadable.toString());
            return false;
        }
    }
}

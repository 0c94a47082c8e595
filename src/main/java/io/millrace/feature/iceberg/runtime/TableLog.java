package io.millrace.feature.iceberg.runtime;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.Outcome;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads topic records from whichever broker leads the partition. Implementations must be thread-safe. */
public interface TableLog {
    /** Returns the log start offset. */
    Future<Outcome<Long>> logStartOffset(TopicRegistration topic, int partition);

    /** Returns the last stable offset. */
    Future<Outcome<Long>> lastStableOffset(TopicRegistration topic, int partition);

    /** Returns the high watermark, which exceeds the last stable offset while a transaction is open. */
    Future<Outcome<Long>> highWatermark(TopicRegistration topic, int partition);

    /**
     * Reads whole batches from the offset up to the last stable offset. The first batch may start earlier. An empty
     * result means that there are no more records before the result's last stable offset.
     */
    Future<Outcome<ReadResult>> read(TopicRegistration topic, int partition, long offset, int maxBytes);

    /**
     * The result of a read.
     *
     * @param aborted the transactions whose records must be skipped
     * @param batches an in-memory buffer that the caller owns
     * @param lastStableOffset that of the leader that served the read; a new leader's can be lower than its predecessor's
     */
    record ReadResult(List<AbortedTransaction> aborted, ByteBuffer batches, long lastStableOffset) {
        /** Fails if the leader does not serve the records before an offset yet, so that they are not taken for absent. */
        void requireCommitted(String partition, long endOffset) {
            if (lastStableOffset < endOffset) {
                throw new TableException(partition + " has a new leader whose last stable offset has not reached "
                        + endOffset + " yet.");
            }
        }
    }
}

package io.millrace.log.backup;

import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Reads the batch headers of a segment file without their records. Stateless. */
public final class BatchHeaders {
    private BatchHeaders() {}

    /** Visits the complete batches in the first bytes of a file while the visitor returns true, and returns whether it always did. */
    public static boolean visitWhile(Path segment, long sizeBytes, Predicate<RecordBatch> visitor) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        RecordBatch batch = new RecordBatch();
        try (FileChannel file = FileChannel.open(segment)) {
            for (long at = 0; file.read(header.clear(), at) == header.capacity(); at += batch.sizeBytes()) {
                batch.wrap(header.flip(), 0);
                if (batch.sizeBytes() < header.capacity() || at + batch.sizeBytes() > sizeBytes) {
                    break;
                }
                if (!visitor.test(batch)) {
                    return false;
                }
            }
        }
        return true;
    }
}

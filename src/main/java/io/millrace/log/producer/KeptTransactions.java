package io.millrace.log.producer;

import io.millrace.common.KeptLog;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Finds the open transactions of a kept log in its batch headers, because a backup has no producer snapshots. Stateless. */
public final class KeptTransactions {
    private KeptTransactions() {}

    /** Returns their producer IDs. Reads only the segments from {@link KeptLog#openTransactionOffset} on. */
    public static Set<Long> openProducers(Path directory, KeptLog log) throws IOException {
        Set<Long> open = new HashSet<>();
        for (Path segment : LogFiles.segmentsFrom(directory, log.openTransactionOffset())) {
            scan(segment, open);
        }
        return open;
    }

    private static void scan(Path segment, Set<Long> open) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        RecordBatch batch = new RecordBatch();
        try (FileChannel channel = FileChannel.open(segment)) {
            for (long at = 0; channel.read(header.clear(), at) == header.capacity(); at += batch.sizeBytes()) {
                if (batch.wrap(header.flip(), 0).sizeBytes() < RecordBatch.HEADER_BYTES) {
                    throw new IOException(segment + " has an invalid batch at position " + at);
                }
                if (batch.isControl()) {
                    open.remove(batch.producerId());
                } else if (batch.isTransactional()) {
                    open.add(batch.producerId());
                }
            }
        }
    }
}

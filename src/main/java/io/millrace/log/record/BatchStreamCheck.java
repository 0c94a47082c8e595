package io.millrace.log.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Verifies the checksums of consecutive batches that arrive in pieces of any size. It keeps only a header. Confined to one thread. */
public final class BatchStreamCheck {
    private final ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
    private final RecordBatch batch = new RecordBatch();
    private final CRC32C crc = new CRC32C();

    /** What the batch lacks, once its header is complete. */
    private int missingBytes;

    private boolean corrupt;

    public void update(byte[] bytes, int length) {
        for (int at = 0; at < length && !corrupt; ) {
            if (header.hasRemaining()) {
                int count = Math.min(header.remaining(), length - at);
                header.put(bytes, at, count);
                at += count;
                if (header.hasRemaining()) {
                    return;
                }
                beginBatch();
            }
            int count = Math.min(missingBytes, length - at);
            crc.update(bytes, at, count);
            at += count;
            missingBytes -= count;
            if (missingBytes == 0) {
                corrupt |= (int) crc.getValue() != batch.crc();
                header.clear();
            }
        }
    }

    private void beginBatch() {
        batch.wrap(header, 0);
        corrupt = batch.sizeBytes() < RecordBatch.HEADER_BYTES;
        missingBytes = corrupt ? 0 : batch.sizeBytes() - RecordBatch.HEADER_BYTES;
        crc.reset();
        crc.update(header.array(), RecordBatch.ATTRIBUTES_AT, RecordBatch.HEADER_BYTES - RecordBatch.ATTRIBUTES_AT);
    }

    /** Returns whether the bytes so far are complete and valid batches. */
    public boolean isValid() {
        return !corrupt && header.position() == 0;
    }
}

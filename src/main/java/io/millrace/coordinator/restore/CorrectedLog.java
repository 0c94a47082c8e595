package io.millrace.coordinator.restore;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Applies a {@link Correction} to a log whose records refer to offsets in other logs, which may be restored only
 * partially. Confined to one thread.
 */
public final class CorrectedLog {
    private final String topic;
    private final Correction correction;
    private long nextOffset;
    private int leaderEpoch = RecordBatch.NO_LEADER_EPOCH;

    public CorrectedLog(String topic, Correction correction) {
        this.topic = topic;
        this.correction = correction;
    }

    /** Consumes the next batches of the log. */
    public void read(byte[] batches) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(batches);
        RecordBatch batch = new RecordBatch();
        for (int position = 0; position < batches.length; position += batch.sizeBytes()) {
            batch.wrap(bytes, position);
            try (RecordReader records = RecordReader.open(batch)) {
                while (records.next()) {
                    ByteBuffer key = records.key();
                    if (key != null) {
                        correction.accept(batch, key, records.value());
                    }
                }
            } catch (CorruptRecordException damaged) {
                throw new IOException(
                        "Failed to read the records of " + topic + " at offset " + batch.baseOffset() + ": "
                                + damaged.getMessage(),
                        damaged);
            }
            nextOffset = batch.nextOffset();
            leaderEpoch = batch.leaderEpoch();
        }
    }

    /** Returns the batch to append after all records read, or empty if no correction is needed. */
    public Optional<byte[]> correction() {
        RecordBatchBuilder batch =
                RecordBatchBuilder.uncompressed().baseOffset(nextOffset).leaderEpoch(leaderEpoch);
        correction.addTo(batch);
        if (batch.recordCount() == 0) {
            return Optional.empty();
        }
        ByteBuffer built = batch.build();
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return Optional.of(bytes);
    }
}

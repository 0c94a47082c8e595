package io.millrace.feature.schemas.service;

import io.millrace.feature.schemas.coordinator.SchemaEvent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes events from batches of {@code _schemas}. Stateless; may be slow. */
final class SchemaRecords {
    private static final Logger log = LoggerFactory.getLogger(SchemaRecords.class);
    private static final SchemaEventCodec CODEC = new SchemaEventCodec();

    private SchemaRecords() {}

    /** Receives events with the offsets of their records. */
    interface Receiver {
        void accept(SchemaEvent event, long offset);
    }

    /**
     * Passes the events from an offset onward to the receiver.
     *
     * @return the offset after the last whole batch
     */
    static long read(ByteBuffer batches, long fromOffset, Receiver receiver) {
        long next = fromOffset;
        int position = batches.position();
        try {
            while (batches.limit() - position >= RecordBatch.HEADER_BYTES) {
                RecordBatch batch = new RecordBatch().wrap(batches, position);
                int sizeBytes = batch.sizeBytes();
                if (sizeBytes < RecordBatch.HEADER_BYTES || sizeBytes > batches.limit() - position) {
                    break; // Partial batch at the read limit; the next read returns it.
                }
                if (!batch.isControl()) {
                    read(batch, next, receiver);
                }
                next = Math.max(next, batch.nextOffset());
                position += sizeBytes;
            }
        } catch (CorruptRecordException corrupt) {
            throw new IllegalStateException("failed to read a batch after offset " + next, corrupt);
        }
        return next;
    }

    private static void read(RecordBatch batch, long fromOffset, Receiver receiver) throws CorruptRecordException {
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                ByteBuffer key = reader.key();
                if (key != null && reader.offset() >= fromOffset) {
                    decode(reader.offset(), key, reader.value())
                            .ifPresent(event -> receiver.accept(event, reader.offset()));
                }
            }
        }
    }

    private static Optional<SchemaEvent> decode(long offset, ByteBuffer key, @Nullable ByteBuffer value) {
        try {
            return CODEC.decode(key, value);
        } catch (IllegalArgumentException unreadable) {
            log.warn(
                    "{}: skipped the unreadable record at offset {}: {}",
                    SchemaLog.TOPIC,
                    offset,
                    unreadable.getMessage());
            return Optional.empty();
        }
    }
}

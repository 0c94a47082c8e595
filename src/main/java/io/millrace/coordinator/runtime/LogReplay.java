package io.millrace.coordinator.runtime;

import io.millrace.common.Outcome;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.Framing;
import io.millrace.log.LogPosition;
import io.millrace.log.PartitionLog;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays a log from its start to a fixed end offset, one slice at a time, so that other shards on the same worker can
 * run in between. Transactional records and transaction markers are passed to the state machine as such.
 *
 * <p>Confined to the shard's context. Blocks on disk I/O.
 */
final class LogReplay<E> {
    private final PartitionLog log;
    private final LogPosition end;
    private final EventCodec<E> codec;
    private final int sliceBytes;

    private final SkippedRecords skippedRecords;

    private long nextOffset;
    private long events;

    LogReplay(PartitionLog log, LogPosition end, EventCodec<E> codec, int sliceBytes) {
        this.log = log;
        this.end = end;
        this.codec = codec;
        this.sliceBytes = sliceBytes;
        this.skippedRecords = new SkippedRecords(log.topicPartition());
        this.nextOffset = log.logStartOffset();
    }

    long endOffset() {
        return end.offset();
    }

    /** Returns the number of events replayed. */
    long events() {
        return events;
    }

    SkippedRecords skippedRecords() {
        return skippedRecords;
    }

    boolean done() {
        return nextOffset >= end.offset();
    }

    /** Replays the next slice. */
    void advance(Consumer<E> apply) throws IOException, CorruptRecordException {
        Outcome<RecordSlice> outcome = log.read(nextOffset, sliceBytes, end, true);
        if (outcome instanceof Outcome.Refused<RecordSlice> refused) {
            restart(refused.error().message());
            return;
        }
        // Not retained between slices: all shards of a broker load concurrently and would hold one buffer each.
        ByteBuffer buffer;
        try (RecordSlice slice = outcome.orElseThrow()) {
            buffer = read(slice);
        }
        if (!buffer.hasRemaining()) {
            nextOffset = end.offset(); // The remaining records were removed by compaction.
            return;
        }
        replay(buffer, apply);
    }

    /** The log start offset may have advanced past the read position. */
    private void restart(String why) throws IOException {
        if (log.logStartOffset() <= nextOffset) {
            throw new IOException(why);
        }
        nextOffset = log.logStartOffset();
    }

    private ByteBuffer read(RecordSlice slice) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(slice.sizeBytes());
        while (buffer.hasRemaining()) {
            if (slice.read(buffer, buffer.position()) <= 0) {
                throw new IOException(
                        "Unexpected end of log while reading " + log.topicPartition() + " at offset " + nextOffset);
            }
        }
        return buffer.flip();
    }

    private void replay(ByteBuffer buffer, Consumer<E> apply) throws CorruptRecordException {
        RecordBatch batch = new RecordBatch();
        int position = 0;
        while (buffer.limit() - position >= RecordBatch.HEADER_BYTES) {
            batch.wrap(buffer, position);
            int sizeBytes = batch.sizeBytes();
            if (sizeBytes < RecordBatch.HEADER_BYTES) {
                throw new CorruptRecordException(
                        "the batch after offset " + nextOffset + " has an invalid size of " + sizeBytes);
            }
            if (sizeBytes > buffer.limit() - position) {
                return; // A partial batch at the end of the slice; the next slice starts with it.
            }
            if (!batch.crcIsValid()) {
                throw new CorruptRecordException(
                        "the batch at offset " + batch.baseOffset() + " has an invalid checksum");
            }
            replayBatch(batch, apply);
            nextOffset = batch.nextOffset();
            position += sizeBytes;
        }
    }

    private void replayBatch(RecordBatch batch, Consumer<E> apply) throws CorruptRecordException {
        try (RecordReader reader = RecordReader.open(batch)) {
            while (reader.next()) {
                ByteBuffer key = reader.key();
                if (reader.offset() < nextOffset || key == null) {
                    continue;
                }
                Optional<E> event = decode(batch, reader.offset(), key, reader.value());
                if (event.isPresent()) {
                    apply.accept(event.get());
                    events++;
                }
            }
        }
    }

    /** Skips an unreadable record, so that it does not prevent the rest of the log from loading. */
    private Optional<E> decode(RecordBatch batch, long offset, ByteBuffer key, @Nullable ByteBuffer value) {
        try {
            Optional<E> event = decode(batch, key, value);
            if (value != null && !batch.isControl()) {
                codec.describeSkipped(key).ifPresent(skippedRecords::recordSkipped);
            }
            return event;
        } catch (IllegalArgumentException unreadable) {
            skippedRecords.recordUnreadable(offset, unreadable);
            return Optional.empty();
        }
    }

    private Optional<E> decode(RecordBatch batch, ByteBuffer key, @Nullable ByteBuffer value) {
        if (batch.isControl()) {
            return ControlRecord.parse(key, value)
                    .flatMap(marker -> codec.decode(new Framing.EndOfTransaction(
                            batch.producerId(),
                            batch.producerEpoch(),
                            marker.coordinatorEpoch(),
                            marker.type() == ControlRecord.Type.COMMIT)));
        }
        return batch.isTransactional()
                ? codec.decode(new Framing.InTransaction(batch.producerId(), batch.producerEpoch()), key, value)
                : codec.decode(key, value);
    }
}

package io.millrace.cli.records.consume;

import io.millrace.cli.records.ConsumedRecord;
import io.millrace.cli.records.consume.BulkFetcher.Chunk;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.LogCursor;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Decodes the committed records of one fetched chunk. Confined to one thread at a time. */
final class ChunkReader implements AutoCloseable {
    /** Covers the objects of a record or a header. */
    private static final int OVERHEAD_BYTES = 200;

    private final TopicPartition partition;
    private final LogCursor cursor;

    /** The records before the cursor that the filter has not rejected, and that no sink has taken. */
    private final Queue<ConsumerRecord<byte[], byte[]>> kept = new ArrayDeque<>();

    private long keptBytes;
    private boolean isDamaged;

    ChunkReader(Chunk chunk) {
        this.partition = chunk.partition();
        this.cursor = LogCursor.over(chunk.batches(), chunk.start())
                .until(chunk.endExclusive())
                .hiding(chunk.aborted())
                .verifying();
    }

    TopicPartition partition() {
        return partition;
    }

    /** Returns the first offset that was neither rejected nor given to a sink. */
    long nextOffset() {
        return kept.isEmpty() ? cursor.nextOffset() : kept.element().offset();
    }

    /** Returns the heap of the records that {@link #filterAhead} has kept. */
    long keptBytes() {
        return keptBytes;
    }

    /** Drops the rejected records at the start of the chunk while there is time, and returns whether it has reached the end. */
    boolean filterAhead(Predicate<ConsumedRecord> rejects, BooleanSupplier hasTime, long maxKeptBytes) {
        while (hasTime.getAsBoolean() && keptBytes < maxKeptBytes) {
            ConsumerRecord<byte[], byte[]> record = next();
            if (record == null) {
                return !isDamaged;
            }
            if (!rejects.test(ConsumedRecord.of(record))) {
                kept.add(record);
                keptBytes += heapBytes(record);
            }
        }
        return false;
    }

    /** Returns whether all records were intact, and the sink takes more. */
    boolean readInto(BulkReader.Sink sink) throws IOException {
        while (true) {
            ConsumerRecord<byte[], byte[]> record = kept.isEmpty() ? next() : kept.remove();
            if (record == null) {
                return !isDamaged;
            }
            if (!sink.accept(record)) {
                return false;
            }
        }
    }

    private @Nullable ConsumerRecord<byte[], byte[]> next() {
        try {
            if (isDamaged || !cursor.next()) {
                return null;
            }
            ConsumerRecord<byte[], byte[]> record = copy();
            cursor.passRecord();
            return record;
        } catch (CorruptRecordException leftToTheConsumer) {
            // The consumer reports damage, and also reads the formats before version 2 that a Kafka cluster may hold.
            isDamaged = true;
            return null;
        }
    }

    private static long heapBytes(ConsumerRecord<byte[], byte[]> record) {
        long bytes = OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += OVERHEAD_BYTES + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    @Override
    public void close() {
        cursor.close();
    }

    private ConsumerRecord<byte[], byte[]> copy() throws CorruptRecordException {
        RecordReader record = cursor.record();
        RecordHeaders headers = new RecordHeaders();
        if (record.headerCount() > 0) {
            for (RecordHeader header : record.headers()) {
                headers.add(header.key(), copy(header.value()));
            }
        }
        return new ConsumerRecord<>(
                partition.topic(),
                partition.partition(),
                record.offset(),
                record.timestampMs(),
                cursor.batch().isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                copy(record.key()),
                copy(record.value()),
                headers,
                Optional.empty());
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer view) {
        if (view == null) {
            return null;
        }
        byte[] bytes = new byte[view.remaining()];
        view.get(view.position(), bytes);
        return bytes;
    }
}

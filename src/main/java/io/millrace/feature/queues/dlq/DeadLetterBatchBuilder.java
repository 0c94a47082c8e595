package io.millrace.feature.queues.dlq;

import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds DLQ records in batches that fit the DLQ topic's size limit. Not thread-safe. */
final class DeadLetterBatchBuilder implements AutoCloseable {
    private static final int MAX_BATCH_BYTES = 512 << 10;
    /** Leaves room for the DLQ headers. A record that the broker cannot decode would keep it from listing those after it. */
    private static final long MAX_COPIED_HEADERS = RecordReader.MAX_DECODED_HEADERS - 100;

    private final boolean copies;
    private final int maxBytes;
    private final long nowMs;
    private final List<ByteBuffer> done = new ArrayList<>();
    private DeadLetterMetadata deadLetterMetadata;
    private @Nullable RecordBatchBuilder open;
    private long openBytes;
    private int count;

    private record Source(
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers,
            DeadLetterMetadata failure) {}

    /**
     * Creates an empty builder.
     *
     * @param copies whether DLQ records include the key, value and headers of the source record
     * @param maxBytes the DLQ topic's {@code max.message.bytes}
     */
    DeadLetterBatchBuilder(DeadLetterMetadata deadLetterMetadata, boolean copies, int maxBytes, long nowMs) {
        this.deadLetterMetadata = deadLetterMetadata;
        this.copies = copies;
        this.maxBytes = maxBytes;
        this.nowMs = nowMs;
    }

    /** Sets the metadata of the following records. */
    void use(DeadLetterMetadata next) {
        deadLetterMetadata = next;
    }

    int count() {
        return count;
    }

    /** Adds a DLQ record for the reader's current record. */
    void add(RecordReader record, Compression compression) throws CorruptRecordException {
        boolean fits = record.headerCount() <= MAX_COPIED_HEADERS;
        List<RecordHeader> own = copies && fits ? record.headers() : List.of();
        Source source = new Source(
                record.offset(), record.timestampMs(), record.key(), record.value(), own, deadLetterMetadata);
        if (copies && !fits) {
            count++;
            addPointer(
                    source,
                    compression,
                    "The record has too many headers to copy (" + record.headerCount() + "; this broker's heap allows "
                            + MAX_COPIED_HEADERS + "). Its key, value and headers are only in its source topic.");
        } else {
            add(source, compression);
        }
    }

    /** Adds a DLQ record for a redriven job, with the content of its earlier DLQ record. That may have fitted only when compressed. */
    void addAgain(RedrivenRecords.Copy copy) {
        DeadLetterHeaders.Parsed earlier = copy.headers();
        add(
                new Source(
                        earlier.offset(),
                        earlier.timestampMs(),
                        copy.key(),
                        copy.value(),
                        earlier.originalHeaders(),
                        deadLetterMetadata.withRedrives(earlier.redrives() + 1)),
                sizeBytes(copy.value()) > Math.min(maxBytes, MAX_BATCH_BYTES) / 2
                        ? Compression.ZSTD
                        : Compression.NONE);
    }

    private void add(Source record, Compression compression) {
        count++;
        if (!copies) {
            append(compression, 0, null, null, headers(List.of(), record, record.failure()));
            return;
        }
        List<RecordHeader> own = record.headers();
        long bytes = sizeBytes(record.key()) + sizeBytes(record.value());
        for (RecordHeader header : own) {
            bytes += 3L * header.key().length() + sizeBytes(header.value());
        }
        if (bytes + DeadLetterHeaders.maxAddedBytes(deadLetterMetadata.error()) > Math.min(maxBytes, MAX_BATCH_BYTES)) {
            addLarge(record, compression, own);
        } else {
            append(compression, bytes, record.key(), record.value(), headers(own, record, record.failure()));
        }
    }

    /** Adds a DLQ record that only points to a record which can no longer be read. */
    void addMissing(long offset, String why) {
        count++;
        String error = why + " " + deadLetterMetadata.error();
        append(
                Compression.NONE,
                error.length(),
                null,
                null,
                DeadLetterHeaders.write(
                        List.of(), deadLetterMetadata.withError(error.strip()), offset, RecordBatch.NO_TIMESTAMP));
    }

    /**
     * A record that fits its source topic when compressed may still be too large for the DLQ topic. Its DLQ record then
     * only points to it.
     */
    private void addLarge(Source record, Compression compression, List<RecordHeader> own) {
        finishBatch();
        long bytes = sizeBytes(record.key()) + sizeBytes(record.value());
        if (compression != Compression.NONE || bytes <= maxBytes) {
            ByteBuffer alone = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL)
                    .append(nowMs, record.key(), record.value(), headers(own, record, record.failure()))
                    .build();
            bytes = alone.remaining();
            if (bytes <= maxBytes) {
                done.add(alone);
                return;
            }
        }
        addPointer(
                record,
                compression,
                "The record is too large for this topic (" + bytes + " bytes; max.message.bytes is " + maxBytes + ").");
    }

    private void addPointer(Source record, Compression compression, String why) {
        String error = why + " " + deadLetterMetadata.error();
        append(
                compression,
                0,
                null,
                null,
                headers(List.of(), record, record.failure().withError(error.strip())));
    }

    private static List<RecordHeader> headers(
            List<RecordHeader> own, Source record, DeadLetterMetadata deadLetterMetadata) {
        return DeadLetterHeaders.write(own, deadLetterMetadata, record.offset(), record.timestampMs());
    }

    private static long sizeBytes(@Nullable ByteBuffer field) {
        return field == null ? 0 : field.remaining();
    }

    private void append(
            Compression compression,
            long bytes,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        long withHeaders = bytes + DeadLetterHeaders.maxAddedBytes(deadLetterMetadata.error());
        if (open != null && openBytes + withHeaders > Math.min(maxBytes, MAX_BATCH_BYTES)) {
            finishBatch();
        }
        if (open == null) {
            open = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL);
        }
        open.append(nowMs, key, value, headers);
        openBytes += withHeaders;
    }

    private void finishBatch() {
        if (open != null) {
            done.add(open.build());
            open = null;
            openBytes = 0;
        }
    }

    /** Returns all batches, in record order. */
    List<ByteBuffer> end() {
        finishBatch();
        return done;
    }

    /** Releases the codec of an unfinished batch. */
    @Override
    public void close() {
        if (open != null) {
            open.close();
        }
    }
}

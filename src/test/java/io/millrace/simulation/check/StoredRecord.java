package io.millrace.simulation.check;

import io.millrace.common.Outcome;
import io.millrace.log.PartitionLog;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A record as found in a log, a file or a fetch response. */
public record StoredRecord(long offset, long producerId, short producerEpoch, Payload payload) {
    /** Updates the offsets of the records that await a tombstone or a marker, by the payload that they await. */
    void trackIn(Map<Payload, Long> awaited) {
        switch (payload.type()) {
            case DELETED -> awaited.put(new Payload(Payload.Type.TOMBSTONE, payload.id()), offset);
            case COMMITTED, ABORTED -> awaited.putIfAbsent(new Payload(Payload.Type.MARKER, producerId), offset);
            default -> awaited.remove(payload);
        }
    }

    /** Returns the records of the leading valid batches. */
    public static List<StoredRecord> parse(ByteBuffer bytes) {
        List<StoredRecord> records = new ArrayList<>();
        RecordBatch batch = new RecordBatch();
        for (int at = bytes.position(); bytes.limit() - at >= RecordBatch.HEADER_BYTES; at += batch.sizeBytes()) {
            int size = batch.wrap(bytes, at).sizeBytes();
            if (size < RecordBatch.HEADER_BYTES || size > bytes.limit() - at || !batch.crcIsValid()) {
                break;
            }
            try (RecordReader reader = RecordReader.open(batch)) {
                while (reader.next()) {
                    Payload payload = batch.isControl()
                            ? new Payload(Payload.Type.MARKER, batch.producerId())
                            : Payload.parse(Objects.requireNonNull(reader.key()), reader.value());
                    records.add(new StoredRecord(reader.offset(), batch.producerId(), batch.producerEpoch(), payload));
                }
            } catch (CorruptRecordException corrupt) {
                throw new AssertionError(corrupt);
            }
        }
        return records;
    }

    /** Returns the readable records of a log in a range of offsets. */
    static NavigableMap<Long, StoredRecord> read(PartitionLog log, long from, long to) {
        NavigableMap<Long, StoredRecord> records = new TreeMap<>();
        for (long next = Math.max(from, log.logStartOffset()); next < to; next++) {
            for (StoredRecord record : readAt(log, next)) {
                if (record.offset() >= next && record.offset() < to) {
                    records.put(record.offset(), record);
                    next = record.offset();
                }
            }
        }
        return records;
    }

    private static List<StoredRecord> readAt(PartitionLog log, long offset) {
        try {
            if (!(log.read(offset, 1 << 16, log.logEnd(), true) instanceof Outcome.Done<RecordSlice> read)) {
                return List.of();
            }
            try (RecordSlice slice = read.value()) {
                return parse(RecordSlice.copyOf(slice));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public static boolean isSegment(String fileName) {
        return fileName.endsWith(LogFiles.RECORDS)
                && LogFiles.offsetOf(fileName).isPresent();
    }
}

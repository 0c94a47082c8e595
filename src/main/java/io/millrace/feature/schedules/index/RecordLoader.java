package io.millrace.feature.schedules.index;

import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads pending records from the log, with limits on the work and the memory of one call. Stateless. */
public final class RecordLoader {
    private static final long MAX_READ_BYTES = 8 << 20;
    private static final long MAX_LOADED_BYTES = 1 << 20;

    private RecordLoader() {}

    /**
     * Returns a prefix of the wanted records, in the same order. It has at least the first one. A batch is read once,
     * however many of the records it holds.
     */
    public static List<ScheduledRecord> load(ScheduleLog log, List<DueRecord> wanted)
            throws IOException, CorruptRecordException {
        Map<Long, DueRecord> missing = new HashMap<>();
        wanted.forEach(due -> missing.put(due.offset(), due));
        Map<Long, ScheduledRecord> loaded = new HashMap<>();
        long readBytes = 0;
        long loadedBytes = 0;
        for (DueRecord due : wanted) {
            if (readBytes >= MAX_READ_BYTES || loadedBytes >= MAX_LOADED_BYTES) {
                break;
            }
            if (missing.containsKey(due.offset())) {
                ByteBuffer batch = log.read(due.offset(), 1);
                readBytes += batch.remaining();
                loadedBytes = extract(new RecordBatch().wrap(batch, 0), due, missing, loaded, loadedBytes);
                if (!loaded.containsKey(due.offset())) {
                    throw new IOException("the pending record at offset " + due.offset() + " is not in the log");
                }
            }
        }
        return wanted.stream()
                .takeWhile(due -> loaded.containsKey(due.offset()))
                .map(due -> loaded.get(due.offset()))
                .toList();
    }

    /** Copies the required record, and other missing ones while they fit. Returns the new total size. */
    private static long extract(
            RecordBatch batch,
            DueRecord required,
            Map<Long, DueRecord> missing,
            Map<Long, ScheduledRecord> loaded,
            long loadedBytes)
            throws CorruptRecordException {
        Compression compression = Compression.ofId(batch.compressionId()).orElse(Compression.NONE);
        long totalBytes = loadedBytes;
        try (RecordReader record = RecordReader.open(batch)) {
            while (record.next()) {
                DueRecord due = totalBytes < MAX_LOADED_BYTES || record.offset() == required.offset()
                        ? missing.remove(record.offset())
                        : null;
                if (due != null) {
                    ScheduledRecord copy = ScheduledRecord.copyOf(due, record, compression);
                    loaded.put(due.offset(), copy);
                    totalBytes += copy.sizeBytes();
                }
            }
        }
        return totalBytes;
    }
}

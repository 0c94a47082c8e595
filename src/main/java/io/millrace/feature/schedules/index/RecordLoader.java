package io.millrace.feature.schedules.index;

import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RepeatedHeaders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads pending records from the log, with limits on the work and the memory of one call. When it reads a batch, it keeps
 * the other records in it that it expects to be asked for. Not thread-safe, and valid only until the log is truncated.
 */
public final class RecordLoader {
    private static final long MAX_READ_BYTES = 8 << 20;

    /** The records of one call, unless it asks for more. They fit into a batch of the default maximum size. */
    public static final long DEFAULT_BYTES = 1 << 20;

    private final ScheduleLog log;
    private final long maxKeptBytes;
    private final Map<Long, DueRecord> expected = new HashMap<>();
    private final Map<Long, ScheduledRecord> kept = new HashMap<>();
    private final RepeatedHeaders repeated = new RepeatedHeaders();
    private long keptBytes;
    private boolean reachedReadLimit;

    /** Creates a loader for one call of {@link #take(List)}. */
    public RecordLoader(ScheduleLog log) {
        this(log, List.of(), DEFAULT_BYTES);
    }

    /** Creates a loader for several calls, which will probably ask for the {@code upcoming} records. */
    public RecordLoader(ScheduleLog log, List<DueRecord> upcoming, long maxKeptBytes) {
        this.log = log;
        this.maxKeptBytes = maxKeptBytes;
        expect(upcoming);
    }

    /** Returns a prefix of the wanted records, in the same order. It has at least the first one. */
    public List<ScheduledRecord> take(List<DueRecord> wanted) throws IOException, CorruptRecordException {
        return take(wanted, DEFAULT_BYTES);
    }

    /** Like {@link #take(List)}, with about this much heap. */
    public List<ScheduledRecord> take(List<DueRecord> wanted, long maxBytes)
            throws IOException, CorruptRecordException {
        expect(wanted);
        List<ScheduledRecord> taken = new ArrayList<>();
        long readBytes = 0;
        long takenBytes = 0;
        for (DueRecord due : wanted) {
            Long offset = due.offset();
            boolean needsRead = !kept.containsKey(offset);
            reachedReadLimit = readBytes >= MAX_READ_BYTES && needsRead;
            if (reachedReadLimit || takenBytes >= maxBytes) {
                break;
            }
            if (needsRead) {
                ByteBuffer batch = log.read(offset, 1);
                readBytes += batch.remaining();
                extract(new RecordBatch().wrap(batch, 0), due);
            }
            ScheduledRecord record = kept.remove(offset);
            if (record == null) {
                throw new IOException("the pending record at offset " + due.offset() + " is not in the log");
            }
            long sizeBytes = record.sizeBytes();
            keptBytes -= sizeBytes;
            takenBytes += sizeBytes;
            taken.add(record.withDue(due));
        }
        return taken;
    }

    /** Returns whether the last call ended early because its records are spread over too many batches. */
    public boolean reachedReadLimit() {
        return reachedReadLimit;
    }

    private void expect(List<DueRecord> records) {
        for (DueRecord due : records) {
            if (!kept.containsKey(due.offset())) {
                expected.put(due.offset(), due);
            }
        }
    }

    /** Copies the required record, and other expected ones while they fit. */
    private void extract(RecordBatch batch, DueRecord required) throws CorruptRecordException {
        Compression compression = Compression.ofId(batch.compressionId()).orElse(Compression.NONE);
        try (RecordReader record = RecordReader.open(batch)) {
            while (!expected.isEmpty() && record.next()) {
                DueRecord due = keptBytes < maxKeptBytes || record.offset() == required.offset()
                        ? expected.remove(record.offset())
                        : null;
                if (due != null) {
                    ScheduledRecord copy = ScheduledRecord.copyOf(due, record, compression, repeated);
                    kept.put(due.offset(), copy);
                    keptBytes += copy.sizeBytes();
                }
            }
        }
    }
}

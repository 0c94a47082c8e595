package io.millrace.log.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Converts entries in message formats v0 and v1 to v2 batches, preserving offsets and timestamps. Uncompressed records
 * are collected into batches. Compressed ones stay together and keep their codec.
 *
 * <p>Not thread-safe. The caller passes the entries of one log in order.
 */
public final class LegacyRecordConverter {
    private static final int TARGET_BATCH_BYTES = 16 << 10;

    private final Output output;
    private @Nullable RecordBatchBuilder pending;
    private int pendingEpoch;
    private boolean pendingAppendTime;
    private long pendingTimestampMs;
    private long firstOffset;
    private long nextOffset;

    /** Receives complete batches. */
    public interface Output {
        void write(ByteBuffer batch) throws IOException;
    }

    public LegacyRecordConverter(Output output) {
        this.output = output;
    }

    /**
     * Adds one entry.
     *
     * @param leaderEpoch the entry's leader epoch, or -1 if unknown
     * @throws CorruptRecordException if the entry is unreadable or out of order; none of it was written
     */
    public void add(ByteBuffer entry, int leaderEpoch) throws IOException, CorruptRecordException {
        try (LegacyRecordReader reader = LegacyRecordReader.open(entry)) {
            if (reader.compression() == Compression.NONE) {
                reader.next();
                accumulate(reader, leaderEpoch);
            } else {
                convertWrapper(reader, leaderEpoch);
            }
        }
    }

    private void convertWrapper(LegacyRecordReader reader, int leaderEpoch) throws IOException, CorruptRecordException {
        try (RecordBatchBuilder batch = new RecordBatchBuilder(reader.compression(), Compression.DEFAULT_LEVEL)) {
            batch.leaderEpoch(leaderEpoch);
            long next = nextOffset;
            while (reader.next()) {
                next = follow(reader, next);
                append(batch, reader);
            }
            finish();
            nextOffset = next;
            output.write(batch.build());
        }
    }

    private void accumulate(LegacyRecordReader reader, int leaderEpoch) throws IOException, CorruptRecordException {
        long next = follow(reader, nextOffset);
        RecordBatchBuilder batch = pending;
        if (batch == null || !fits(batch, reader, leaderEpoch)) {
            finish();
            batch = RecordBatchBuilder.uncompressed().leaderEpoch(leaderEpoch);
            pending = batch;
            pendingEpoch = leaderEpoch;
            pendingAppendTime = reader.isLogAppendTime();
            pendingTimestampMs = reader.timestampMs();
            firstOffset = reader.offset();
        }
        append(batch, reader);
        nextOffset = next;
    }

    /** With LogAppendTime, all records of a batch share one timestamp. */
    private boolean fits(RecordBatchBuilder batch, LegacyRecordReader reader, int leaderEpoch) {
        return batch.sizeBytes() < TARGET_BATCH_BYTES
                && leaderEpoch == pendingEpoch
                && reader.isLogAppendTime() == pendingAppendTime
                && (!pendingAppendTime || reader.timestampMs() == pendingTimestampMs)
                && reader.offset() - firstOffset < Integer.MAX_VALUE;
    }

    private static long follow(LegacyRecordReader reader, long next) throws CorruptRecordException {
        if (reader.offset() < next) {
            throw new CorruptRecordException("found offset " + reader.offset() + ", expected " + next);
        }
        return reader.offset() + 1;
    }

    private static void append(RecordBatchBuilder batch, LegacyRecordReader reader) {
        if (reader.isLogAppendTime()) {
            batch.logAppendTime(reader.timestampMs());
        }
        batch.append(reader.offset(), reader.timestampMs(), reader.key(), reader.value());
    }

    /** Accounts for a v2 batch between legacy entries, which is left unchanged. */
    public void skip(RecordBatch batch) throws IOException {
        finish();
        nextOffset = Math.max(nextOffset, batch.nextOffset());
    }

    /** Writes the pending batch. */
    public void finish() throws IOException {
        RecordBatchBuilder batch = pending;
        if (batch != null) {
            pending = null;
            output.write(batch.build());
        }
    }
}

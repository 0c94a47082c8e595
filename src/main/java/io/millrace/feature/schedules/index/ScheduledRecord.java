package io.millrace.feature.schedules.index;

import io.millrace.common.Outcome;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.InstructionParser;
import io.millrace.feature.schedules.timing.Repetition;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RepeatedHeaders;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pending record, copied from the log. Immutable as long as its buffers and headers are not changed.
 *
 * @param compression the codec of the record's batch
 */
public record ScheduledRecord(
        DueRecord due,
        long appendTimeMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<RecordHeader> headers,
        Compression compression) {
    /** A rough size of the objects around the bytes of a record or a header. */
    private static final int OVERHEAD_BYTES = 128;

    /** Copies the reader's current record. */
    static ScheduledRecord copyOf(DueRecord due, RecordReader record, Compression compression, RepeatedHeaders repeated)
            throws CorruptRecordException {
        return new ScheduledRecord(
                due,
                record.timestampMs(),
                copy(record.key()),
                copy(record.value()),
                record.copyHeaders(repeated),
                compression);
    }

    /** The due time may have changed since the record was read. */
    ScheduledRecord withDue(DueRecord present) {
        return present.dueMs() == due.dueMs()
                ? this
                : new ScheduledRecord(present, appendTimeMs, key, value, headers, compression);
    }

    /** Returns what the record requests. It was valid when it was produced, but this JVM may not know its time zone. */
    public Outcome<Instruction.Deliver> instruction(InstructionParser parser) {
        return parser.parse(headers, value != null, appendTimeMs).map(Instruction.Deliver.class::cast);
    }

    /**
     * Returns the due time to use instead of one that was set while the clock was ahead. If that skips only one repetition, it
     * stays, because that repetition has been delivered early.
     */
    long correctedDueMs(long nowMs) {
        Outcome<Instruction> parsed = ScheduleHeaders.parse(headers, value != null, Math.min(appendTimeMs, nowMs));
        if (!(parsed instanceof Outcome.Done<Instruction> done
                && done.value() instanceof Instruction.Deliver deliver)) {
            return nowMs;
        }
        if (deliver.repetition().isEmpty()) {
            return Math.max(nowMs, deliver.dueMs());
        }
        Repetition repetition = deliver.repetition().get();
        long nextMs = repetition.nextAfter(Math.max(nowMs, deliver.dueMs() - 1)).orElse(due.dueMs());
        return repetition.nextAfter(nextMs).orElse(Long.MAX_VALUE) < due.dueMs() ? nextMs : due.dueMs();
    }

    /** Returns the approximate heap size. */
    public long sizeBytes() {
        long bytes = OVERHEAD_BYTES + size(key) + size(value);
        for (RecordHeader header : headers) {
            bytes += OVERHEAD_BYTES + header.key().length() + size(header.value());
        }
        return bytes;
    }

    /** Returns the uncompressed size of the key, the value and the headers. */
    public long payloadBytes() {
        return sizeBytes() - (headers.size() + 1L) * OVERHEAD_BYTES;
    }

    private static long size(@Nullable ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return null;
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return ByteBuffer.wrap(copy);
    }
}

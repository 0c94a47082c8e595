package io.millrace.feature.schedules.timing;

import io.millrace.common.Outcome;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RepeatedHeaders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses consecutive records, which in a large batch mostly request the same. Confined to one thread at a time. */
public final class InstructionParser {
    /** Larger headers are neither copied nor remembered. */
    private static final int MAX_KEPT_BYTES = 1_024;

    private final RepeatedHeaders repeated = new RepeatedHeaders();
    private @Nullable Parsed previous;

    private record Parsed(
            List<RecordHeader> headers, boolean hasValue, long appendTimeMs, Outcome<Instruction> result) {}

    /** Returns the headers of the reader's current record. */
    public List<RecordHeader> headersOf(RecordReader record) throws CorruptRecordException {
        return isKept(record) ? record.copyHeaders(repeated) : record.headers();
    }

    /** Parses the reader's current record, whose headers are from {@link #headersOf}. */
    public Outcome<Instruction> parse(RecordReader record, List<RecordHeader> headers, long appendTimeMs) {
        return isKept(record)
                ? parse(headers, record.value() != null, appendTimeMs)
                : ScheduleHeaders.parse(headers, record.value() != null, appendTimeMs);
    }

    private static boolean isKept(RecordReader record) {
        return record.headerBytes() <= MAX_KEPT_BYTES;
    }

    /** Like {@link ScheduleHeaders#parse}. The headers must be copies, which it keeps until the next call. */
    public Outcome<Instruction> parse(List<RecordHeader> headers, boolean hasValue, long appendTimeMs) {
        Parsed known = previous;
        if (known == null
                || known.appendTimeMs() != appendTimeMs
                || known.hasValue() != hasValue
                || !known.headers().equals(headers)) {
            known = new Parsed(headers, hasValue, appendTimeMs, ScheduleHeaders.parse(headers, hasValue, appendTimeMs));
            previous = known;
        }
        return known.result();
    }
}

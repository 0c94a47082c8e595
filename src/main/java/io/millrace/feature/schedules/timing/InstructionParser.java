package io.millrace.feature.schedules.timing;

import io.millrace.common.Outcome;
import io.millrace.log.record.RecordHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses consecutive records, which in a large batch mostly request the same. Confined to one thread at a time. */
public final class InstructionParser {
    private @Nullable Parsed previous;

    private record Parsed(
            List<RecordHeader> headers, boolean hasValue, long appendTimeMs, Outcome<Instruction> result) {}

    /** Like {@link ScheduleHeaders#parse}. The headers must be copies, which stay valid. */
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

package io.millrace.feature.schedules.index;

import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The broker's record of what happened to pending records. It is stored in their partition, with no key and the header
 * {@code __schedule.progress=1}. Its value is a comma-separated list: {@code 17} means that offset 17 is no longer
 * pending, and {@code 18@1900000000000} that offset 18 is due again at that time. Immutable.
 */
public record Progress(List<Entry> entries) {
    private static final String VERSION = "1";

    public Progress {
        entries = List.copyOf(entries);
    }

    /** One record's new state: due again, or finished if {@code nextDueMs} is empty. */
    public record Entry(long offset, OptionalLong nextDueMs) {
        public static Entry finished(long offset) {
            return new Entry(offset, OptionalLong.empty());
        }
    }

    /** Completes a batch with this record. */
    public ByteBuffer toBatch(RecordBatchBuilder batch, long nowMs) {
        String value = entries.stream()
                .map(entry -> entry.offset()
                        + (entry.nextDueMs().isPresent()
                                ? "@" + entry.nextDueMs().getAsLong()
                                : ""))
                .collect(Collectors.joining(","));
        RecordHeader marker = new RecordHeader(ScheduleHeaders.PROGRESS, StandardCharsets.UTF_8.encode(VERSION));
        return batch.append(nowMs, null, StandardCharsets.UTF_8.encode(value), List.of(marker))
                .build();
    }

    /** Parses the reader's current record, or returns empty if a producer wrote it. */
    static Optional<Progress> read(RecordReader record, List<RecordHeader> headers) throws CorruptRecordException {
        if (headers.size() != 1 || !headers.get(0).key().equals(ScheduleHeaders.PROGRESS)) {
            return Optional.empty();
        }
        if (!text(headers.get(0).value()).equals(VERSION)) {
            throw new CorruptRecordException(
                    "the progress record at offset " + record.offset() + " was written by a newer version");
        }
        String value = text(record.value());
        List<Entry> entries = new ArrayList<>();
        try {
            for (String entry : value.isEmpty() ? new String[0] : value.split(",", -1)) {
                int at = entry.indexOf('@');
                entries.add(
                        at < 0
                                ? Entry.finished(Long.parseLong(entry))
                                : new Entry(
                                        Long.parseLong(entry.substring(0, at)),
                                        OptionalLong.of(Long.parseLong(entry.substring(at + 1)))));
            }
        } catch (NumberFormatException malformed) {
            throw new CorruptRecordException(
                    "the progress record at offset " + record.offset() + " is malformed", malformed);
        }
        return Optional.of(new Progress(entries));
    }

    private static String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? ""
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}

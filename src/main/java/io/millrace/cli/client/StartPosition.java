package io.millrace.cli.client;

import io.millrace.cli.terminal.InstantText;
import io.millrace.common.EpochSeconds;
import java.util.Optional;
import picocli.CommandLine.TypeConversionException;

/** Where reading starts in each partition. */
public sealed interface StartPosition {

    /** The earliest record. */
    record Beginning() implements StartPosition {}

    /** After the last record. */
    record End() implements StartPosition {}

    /** A given offset. */
    record At(long offset) implements StartPosition {

        /** Returns a question for the user if the offset could be a time since the epoch. */
        public Optional<String> timestampQuestion() {
            return EpochSeconds.asTime(offset)
                    .map(time -> "Did you mean the time " + time + "? Write it as @" + time.toEpochMilli() + ".");
        }
    }

    /** The first record with at least this timestamp. */
    record Since(long timestampMs) implements StartPosition {}

    /** The given number of records before the end. */
    record Last(long count) implements StartPosition {}

    /** Reads {@code beginning}, {@code end}, an offset, or a {@linkplain InstantText#past time}. */
    static StartPosition parse(String text, long nowMs) {
        if (text.equals("beginning") || text.equals("earliest")) {
            return new Beginning();
        }
        if (text.equals("end") || text.equals("latest")) {
            return new End();
        }
        if (text.matches("\\d{1,18}")) {
            return new At(Long.parseLong(text));
        }
        try {
            return new Since(InstantText.past(text, nowMs).toEpochMilli());
        } catch (TypeConversionException noTime) {
            throw new TypeConversionException(
                    noTime.getMessage() + ". A position can also be beginning, end or an offset");
        }
    }
}

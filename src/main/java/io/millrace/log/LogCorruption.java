package io.millrace.log;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Describes corrupt bytes in a log. Immutable.
 *
 * @param file the segment file that contains them
 * @param position the position of the first corrupt batch
 * @param offset the first unreadable offset; the records before it are valid
 * @param nextValidOffset the first offset after the corrupt batch, or empty if unknown
 */
public record LogCorruption(Path file, int position, long offset, String reason, OptionalLong nextValidOffset) {
    /** Creates a corruption whose end is unknown. */
    public LogCorruption(Path file, int position, long offset, String reason) {
        this(file, position, offset, reason, OptionalLong.empty());
    }

    /** Returns recovery advice, in full sentences, for when no other replica has the records. */
    public String recoveryAdvice() {
        String goOn = nextValidOffset.isPresent()
                ? "at offset " + nextValidOffset.getAsLong()
                : "after the corrupt records, at the start of the next segment at the latest";
        return "Restore the file from a backup while the broker is stopped, or have consumers resume " + goOn
                + ". Deleting the records before that offset removes the corruption, but also deletes the valid"
                + " records that precede it.";
    }

    /** Describes the corruption as a sentence fragment. */
    public String describe() {
        String which = nextValidOffset.isPresent() ? " to " + (nextValidOffset.getAsLong() - 1) : " onward";
        return "the records from offset " + offset + which + ", at byte " + position + " of " + file + ", are corrupt: "
                + reason;
    }
}

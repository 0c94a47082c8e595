package io.millrace.storage;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Bytes of a log that are not as they were written. Immutable.
 *
 * @param file segment they are in
 * @param position where the first damaged batch begins
 * @param offset first offset that cannot be read; the records before it are sound
 * @param behind first offset behind the damaged batch; empty where nobody can tell
 */
public record Damage(Path file, int position, long offset, String reason, OptionalLong behind) {
    /** One whose end is not known. */
    public Damage(Path file, int position, long offset, String reason) {
        this(file, position, offset, reason, OptionalLong.empty());
    }

    /** What can be done where no other replica has the records, as sentences. */
    public String advice() {
        String goOn = behind.isPresent()
                ? "at offset " + behind.getAsLong()
                : "behind the damage, at the latest where the next file begins";
        return "Restore the file from a backup while the node is stopped, or let readers go on " + goOn
                + ". Deleting the records before that offset ends the damage, and gives up the sound ones in front of it too.";
    }

    /** What is wrong, as the part of a sentence. */
    public String sentence() {
        String which = behind.isPresent() ? " to " + (behind.getAsLong() - 1) : " on";
        return "the records from offset " + offset + which + ", at byte " + position + " of " + file + ", are damaged: "
                + reason;
    }
}

package io.millrace.cluster.isrmap;

import java.util.Optional;
import java.util.UUID;

/**
 * The header of every entry: which process wrote it, and in which of its reports. Immutable.
 *
 * @param sequence counts the reports of that process, from 1
 */
record EntryVersion(UUID incarnation, long sequence) {
    private static final int FORMAT = 1;

    /** Starts an entry with this header. */
    EntryOutput write() {
        return new EntryOutput()
                .number(FORMAT)
                .number(incarnation.getMostSignificantBits())
                .number(incarnation.getLeastSignificantBits())
                .number(sequence);
    }

    /** Returns empty for a later format, so that its broker counts as one that publishes nothing. */
    static Optional<EntryVersion> read(EntryInput in) {
        return in.number() == FORMAT
                ? Optional.of(new EntryVersion(new UUID(in.number(), in.number()), in.number()))
                : Optional.empty();
    }

    boolean isHeaderOf(byte[] entry) {
        return read(new EntryInput(entry)).filter(this::equals).isPresent();
    }
}

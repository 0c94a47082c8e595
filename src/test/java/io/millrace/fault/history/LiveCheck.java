package io.millrace.fault.history;

import io.millrace.fault.history.Violation.Kind;
import java.util.Optional;

/**
 * Finds the violations that show in the last two entries of a history, so that a long run can print them when they happen. The verdict is
 * still that of {@link HistoryChecker}. Each method is called by the thread that writes the list that it checks.
 */
public final class LiveCheck {
    private LiveCheck() {}

    /** A later record at an offset that is not higher means that the log was truncated. */
    public static Optional<Violation> afterAcknowledgment(PartitionHistory history) {
        Sightings list = history.acknowledged();
        int last = list.size() - 1;
        return last > 0
                        && list.offset(last) != Sightings.NO_OFFSET
                        && list.sequence(last) > list.sequence(last - 1)
                        && list.offset(last) <= list.offset(last - 1)
                ? violation(Kind.OFFSET_REUSED, history, "acknowledged", list)
                : Optional.empty();
    }

    public static Optional<Violation> afterRead(PartitionHistory history) {
        Sightings list = history.read();
        int last = list.size() - 1;
        return last > 0
                        && (list.offset(last) != list.offset(last - 1) + 1
                                || list.sequence(last) <= list.sequence(last - 1))
                ? violation(Kind.READ_OUT_OF_ORDER, history, "read", list)
                : Optional.empty();
    }

    public static Optional<Violation> afterEndOffset(PartitionHistory history) {
        Sightings list = history.ends();
        int last = list.size() - 1;
        return last > 0 && list.offset(last) < list.offset(last - 1)
                ? Optional.of(new Violation(
                        Kind.END_MOVED_BACK,
                        history.partition(),
                        "the end offset went from %s to %s".formatted(list.offset(last - 1), list.offset(last))))
                : Optional.empty();
    }

    private static Optional<Violation> violation(Kind kind, PartitionHistory history, String verb, Sightings list) {
        int last = list.size() - 1;
        return Optional.of(new Violation(
                kind,
                history.partition(),
                "record %s was %s at offset %s, after record %s at offset %s"
                        .formatted(
                                list.sequence(last),
                                verb,
                                list.offset(last),
                                list.sequence(last - 1),
                                list.offset(last - 1))));
    }
}

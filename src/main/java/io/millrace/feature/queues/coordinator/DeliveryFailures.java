package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.List;
import java.util.Optional;

/**
 * The failure reasons of a partition's records that are waiting to be written to the DLQ. Owned by its partition. Not
 * persisted: a new leader knows only the delivery counts.
 */
final class DeliveryFailures {
    /** Bounds the memory used by long error messages while DLQ writes are pending. */
    private static final int MAX_CHARS = 1 << 20;

    private final OffsetRuns<DeliveryFailure> runs = new OffsetRuns<>();
    /** The total length of the errors added since the set was last empty. */
    private int chars;

    void put(long first, long last, DeliveryFailure why) {
        boolean fits = chars + why.error().length() <= MAX_CHARS;
        DeliveryFailure kept = fits ? why : why.withoutError();
        runs.put(first, last, kept);
        chars += kept.error().length();
    }

    void remove(long first, long last) {
        runs.remove(first, last);
        settle();
    }

    void removeBelow(long offset) {
        runs.removeBelow(offset);
        settle();
    }

    private void settle() {
        chars = runs.size() == 0 ? 0 : chars;
    }

    int size() {
        return runs.size();
    }

    List<Run<DeliveryFailure>> within(long first, long last) {
        return runs.within(first, last);
    }

    Optional<Run<DeliveryFailure>> first() {
        return runs.first();
    }
}

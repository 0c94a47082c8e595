package io.millrace.feature.queues.coordinator;

import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The failure reasons of a partition's records that are waiting to be written to the DLQ. Owned by its partition. Not
 * persisted: a new leader knows only the delivery counts.
 */
final class DeliveryFailures {
    /** Bounds the memory used by long error messages while DLQ writes are pending. */
    private static final int MAX_CHARS = 1 << 20;

    private final OffsetRuns<DeliveryFailure> runs = new OffsetRuns<>();

    /** The errors added since they were last counted, and those held then. Failures with equal errors share one string. */
    private final Map<String, String> errors = new HashMap<>();

    private int chars;
    private boolean hasRemoved;

    void put(long first, long last, DeliveryFailure why) {
        if (hasRemoved && chars + why.error().length() > MAX_CHARS) {
            recount();
        }
        boolean fits = errors.containsKey(why.error()) || chars + why.error().length() <= MAX_CHARS;
        runs.put(first, last, why.withError(fits ? hold(why.error()) : ""));
    }

    private String hold(String error) {
        String held = errors.putIfAbsent(error, error);
        chars += held == null ? error.length() : 0;
        return held == null ? error : held;
    }

    private void recount() {
        errors.clear();
        chars = 0;
        hasRemoved = false;
        runs.inOrder().forEach(run -> hold(run.value().error()));
    }

    void remove(long first, long last) {
        runs.remove(first, last);
        onRemoved();
    }

    void removeBelow(long offset) {
        runs.removeBelow(offset);
        onRemoved();
    }

    private void onRemoved() {
        hasRemoved = true;
        if (!errors.isEmpty() && (runs.size() == 0 || errors.size() > 2 * runs.size())) {
            recount();
        }
    }

    int size() {
        return runs.size();
    }

    List<Run<DeliveryFailure>> within(long first, long last) {
        return runs.within(first, last);
    }

    /** Returns the first whole run that ends at or after an offset. */
    Optional<Run<DeliveryFailure>> first(long from) {
        Iterator<Run<DeliveryFailure>> later = runs.from(from).iterator();
        return later.hasNext() ? Optional.of(later.next()) : Optional.empty();
    }
}
